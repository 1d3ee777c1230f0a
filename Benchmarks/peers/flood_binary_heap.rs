// The flood of `gossip-lab bench` on a binary heap, and nothing else: no measurement, no faults.
// Usage: flood_binary_heap NODES VALUES [random-regular:4]; prints the deliveries, the seconds
// they took, and a checksum of the links.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::time::Instant;

/// Compared member by member: deliveries due together come in the order of sending.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Delivery {
    due: u64, // milliseconds
    sequence: u64,
    from: u32,
    to: u32,
    value: u32,
}

struct Cluster {
    values: usize,
    neighbors: Vec<Vec<u32>>,
    known: Vec<u64>, // bit node * values + value
    queue: BinaryHeap<Reverse<Delivery>>,
    sequence: u64,
    delivered: u64,
}

fn grid(nodes: u32) -> Vec<Vec<u32>> {
    let width = (0..)
        .find(|side| side * side >= u64::from(nodes))
        .unwrap_or(0) as u32;
    (0..nodes)
        .map(|node| {
            let mut found = Vec::new();
            if node >= width {
                found.push(node - width);
            }
            if node % width > 0 {
                found.push(node - 1);
            }
            if node % width + 1 < width && node + 1 < nodes {
                found.push(node + 1);
            }
            if node + width < nodes {
                found.push(node + width);
            }
            found
        })
        .collect()
}

/// The engine's `RandomStream`: SplitMix64, and Lemire's integers below a bound.
struct Random(u64);

impl Random {
    const INCREMENT: u64 = 0x9E37_79B9_7F4A_7C15;

    /// The stream from which the engine draws a topology with the seed 42.
    fn new() -> Self {
        let mixed = Self::mix(Self::mix(42 + Self::INCREMENT) ^ Self::INCREMENT.wrapping_mul(4));
        Random(Self::mix(mixed.wrapping_sub(0xD134_2543_DE82_EF95)))
    }

    fn mix(word: u64) -> u64 {
        let word = (word ^ (word >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
        let word = (word ^ (word >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
        word ^ (word >> 31)
    }

    fn below(&mut self, bound: usize) -> usize {
        let range = bound as u64;
        loop {
            self.0 = self.0.wrapping_add(Self::INCREMENT);
            let product = u128::from(Self::mix(self.0)) * u128::from(range);
            if product as u64 >= range.wrapping_neg() % range {
                return (product >> 64) as usize;
            }
        }
    }
}

/// The engine's `random-regular:4`, for 25 nodes or more: a random pairing of the links' ends, in
/// which self-loops and parallel links are switched with random links.
fn random_regular(nodes: u32) -> Vec<Vec<u32>> {
    fn can_link(lists: &[Vec<u32>], one: u32, other: u32) -> bool {
        one != other && !lists[one as usize].contains(&other)
    }
    fn link(lists: &mut [Vec<u32>], one: u32, other: u32) {
        lists[one as usize].push(other);
        lists[other as usize].push(one);
    }
    let mut random = Random::new();
    let mut ends: Vec<u32> = (0..4 * nodes).map(|end| end / 4).collect();
    for last in (1..ends.len()).rev() {
        ends.swap(last, random.below(last + 1));
    }
    let mut lists = vec![Vec::new(); nodes as usize];
    let mut rejected = Vec::new();
    for pair in ends.chunks(2) {
        if can_link(&lists, pair[0], pair[1]) {
            link(&mut lists, pair[0], pair[1]);
        } else {
            rejected.push((pair[0], pair[1]));
        }
    }
    for (one, other) in rejected {
        loop {
            let third = random.below(lists.len());
            if lists[third].is_empty() {
                continue;
            }
            let fourth = lists[third][random.below(lists[third].len())];
            if can_link(&lists, one, third as u32) && can_link(&lists, other, fourth) {
                lists[third].retain(|&node| node != fourth);
                lists[fourth as usize].retain(|&node| node != third as u32);
                link(&mut lists, one, third as u32);
                link(&mut lists, other, fourth);
                break;
            }
        }
    }
    lists.iter_mut().for_each(|list| list.sort_unstable());
    lists
}

impl Cluster {
    fn new(neighbors: Vec<Vec<u32>>, values: u32) -> Self {
        let bits = neighbors.len() * values as usize;
        Cluster {
            values: values as usize,
            neighbors,
            known: vec![0; bits / 64 + 1],
            queue: BinaryHeap::new(),
            sequence: 0,
            delivered: 0,
        }
    }

    fn flood(&mut self) {
        for value in 0..self.values {
            let now = 10 * value as u64;
            while self.queue.peek().is_some_and(|next| next.0.due <= now) {
                self.deliver();
            }
            let origin = (value * 7919 % self.neighbors.len()) as u32;
            self.learn(origin, value as u32, origin, now);
        }
        while !self.queue.is_empty() {
            self.deliver();
        }
    }

    fn deliver(&mut self) {
        if let Some(Reverse(delivery)) = self.queue.pop() {
            self.delivered += 1;
            self.learn(delivery.to, delivery.value, delivery.from, delivery.due);
        }
    }

    fn learn(&mut self, node: u32, value: u32, from: u32, at: u64) {
        let place = node as usize * self.values + value as usize;
        let bit = 1 << (place % 64);
        if self.known[place / 64] & bit != 0 {
            return;
        }
        self.known[place / 64] |= bit;
        for &to in &self.neighbors[node as usize] {
            if to != from {
                let sequence = self.sequence;
                self.queue.push(Reverse(Delivery {
                    due: at + 100,
                    sequence,
                    from: node,
                    to,
                    value,
                }));
                self.sequence += 1;
            }
        }
    }
}

fn main() {
    let numbers: Vec<u32> = std::env::args()
        .skip(1)
        .flat_map(|word| word.parse())
        .collect();
    let [nodes, values] = numbers[..] else {
        eprintln!("usage: flood_binary_heap NODES VALUES [random-regular:4]");
        std::process::exit(2)
    };
    let neighbors = if std::env::args().any(|word| word == "random-regular:4") {
        random_regular(nodes)
    } else {
        grid(nodes)
    };
    let mut checksum = 0u32;
    for (node, list) in (0u32..).zip(&neighbors) {
        for &other in list {
            checksum = checksum.wrapping_add(node.wrapping_mul(other));
        }
    }
    let mut cluster = Cluster::new(neighbors, values);
    let start = Instant::now();
    cluster.flood();
    let seconds = start.elapsed().as_secs_f64();
    println!("{} {seconds:.6} {checksum}", cluster.delivered);
}
