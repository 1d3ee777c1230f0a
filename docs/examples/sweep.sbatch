#!/bin/sh
# A sweep as a Slurm array job. The arguments are those of 'gossip-lab sweep':
#
#   sbatch sweep.sbatch --topology grid,heap,tree4 --runs 4000
#   gossip-lab report shard-*.ndjson
#
# A task that is requeued, or submitted again with 'sbatch --array=7 …', resumes its file.
#
#SBATCH --job-name=gossip-sweep
#SBATCH --array=1-20
#SBATCH --cpus-per-task=1
#SBATCH --requeue
#SBATCH --open-mode=append
set -eu

# The last index of the whole array. It must stay the same when only some tasks run again.
shards=${SHARDS:-20}
task=$SLURM_ARRAY_TASK_ID

exec gossip-lab sweep "$@" --shard "$task/$shards" --output "shard-$task.ndjson"
