import HarnessUI

runGossipTUIWithTester()
