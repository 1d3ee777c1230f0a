import Files

// Plays the lines of standard input against the dashboard's model; see `Driver`. With the argument
// `tour`, it draws the README's picture instead, and with any other it lists the words for the
// command line.
if CommandLine.arguments.last == "tour" {
    try StandardOutput.writeLine(Tour().svg)
} else if CommandLine.arguments.count > 1 {
    try StandardOutput.writeLine(Driver.commands.joined(separator: "\n"))
} else {
    var driver = Driver()
    while let line = readLine() {
        try driver.play(line)
        try StandardOutput.writeLine(driver.situation)
    }
}
