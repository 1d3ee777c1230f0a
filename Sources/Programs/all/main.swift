import GossipLab
import HarnessUI
import MaelstromNode

/// A multi-call binary: the name under which it is invoked selects one of the three programs.
switch CommandLine.arguments.first?.split(separator: "/").last {
case "gossip-lab", "maelstrom": runGossipLab()
case "maelstrom-broadcast": runMaelstromBroadcast()
default: runGossipTUIWithTester()
}
