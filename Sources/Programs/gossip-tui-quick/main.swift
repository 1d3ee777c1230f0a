import GossipTUI

// The dashboard without the tester, which `scripts/run` builds because it is ready sooner.
runGossipTUI()
