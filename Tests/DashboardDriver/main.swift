import Files

// Plays the lines of standard input against the dashboard's model; see `Driver`. With any argument,
// it lists the words for the command line instead.
if CommandLine.arguments.count > 1 {
    try StandardOutput.writeLine(Driver.commands.joined(separator: "\n"))
} else {
    var driver = Driver()
    while let line = readLine() {
        try driver.play(line)
        try StandardOutput.writeLine(driver.situation)
    }
}
