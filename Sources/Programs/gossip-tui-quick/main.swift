import GossipTUI

runGossipTUI()
