"""`gossip-lab lesson --grade`: answers as forms, platforms and mail programs deliver them."""

import csv
import email.message
import io
import mailbox
import pathlib

import pytest
from laboratory import output, refusal, run
from programs import ROOT

LESSON = ROOT / "docs/examples/lesson.md"
COMMAND = "gossip-tui lesson lesson.md shortcut --solution"
ONE = f"{COMMAND} 'link n0 n6'"
TWO = f"{COMMAND} 'link n0 n4, link n0 n8'"
WRONG = f"{COMMAND} 'link n3 n9'"
ADA, BOB = ("Ada", "solved", "2"), ("Bob", "not solved", "")
UNDECIDED_ADA, UNDECIDED_BOB = ("Ada", "undecided", ""), ("Bob", "undecided", "")


def write(path, content):
    path = pathlib.Path(path)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    return path


def students(path, *options):
    """Returns the name, result and score of each student, and the notes and reasons for doubt."""
    ended = run("lesson", LESSON, "--grade", path, "--per-student", "--format", "csv", *options)
    rows = list(csv.DictReader(io.StringIO(ended.stdout)))
    doubts = [row["remark"] for row in rows if row["shortcut result"] == "undecided"]
    assert rows and ended.returncode == (1 if doubts else 0), ended.stderr
    results = [(row["student"], row["shortcut result"], row["shortcut score"]) for row in rows]
    return results, ended.stderr + "\n".join(doubts)


FILES = {
    "list with a title": f"# Homework 3, due Friday\nAda: {TWO}\nBob: {WRONG}",
    "numbered list": "1. Ada - link n0 n4, link n0 n8\n2. Bob - link n3 n9",
    "names above": f"Name: Ada\nSolution: {TWO}\n\nBob\n\n{WRONG}",
    "typed by hand": f"Name,Solution\nAda,{TWO}\nBob,{WRONG}",
    "moves with a comma": "Name,Solution,Comment\nAda,link n0 n4, link n0 n8\nBob,link n3 n9,hm",
    "title rows": f'Homework 3,,\n,,\nTime,Name,Answer\n10:00,Ada,"{TWO}"\n10:01,Bob,{WRONG}',
    "a question with the word name": (
        f'Who are you?,Email,Name one weakness,Solution\nAda,a@x.org,cost,"{TWO}"\n'
        f"Bob,b@x.org,cost,{WRONG}"),
    "Microsoft Forms": (
        "ID;Start time;Email;Name;Name2;Solution\n"
        f"1;12/20/26 10:00;anonymous;;Ada;{TWO}\n2;12/20/26 10:01;anonymous;;Bob;{WRONG}"),
    "Moodle quiz": (
        f'Name,Question 1,Response 1,Right answer 1\nAda,Send {ONE},"{TWO}",{ONE}\n'
        f"Bob,Send {ONE},{WRONG},{ONE}\nOverall average,,,"),
    "Moodle worksheet": (
        "Identifier,Full name,Online text\nParticipant 1,Ada,<p>link n0 n4</p><p>link n0 n8</p>\n"
        f"Participant 2,Bob,<p>{COMMAND}&nbsp;&#039;link n3 n9&#039;</p>"),
    "Markdown table": f"| Student | Solution |\n|---|---|\n| Ada | `{TWO}` |\n| Bob | {WRONG} |",
    "WhatsApp": f"[20/12/2026, 10:00:03] Ada: mine: {TWO}\n20/12/2026, 10:01 - Bob: hi\n{WRONG}",
    "Zoom": f"10:00:01 From Ada to Everyone:\n\t{TWO}\n10:00:05 From Bob To Everyone:\n\t{WRONG}",
    "copied mails": (
        f"From: Ada <a@x.org>\nDate: Sun, 20 Dec 2026 10:00\n\nDear all,\n{TWO}\n\n"
        f"From: Bob <b@x.org>\n\n{WRONG}\n\n> Send a line like\n> {ONE}"),
}


@pytest.mark.parametrize("kind", FILES)
def test_each_student_has_a_row(kind):
    assert students(write("class.txt", FILES[kind]))[0] == [ADA, BOB]


# A doubtful file, its grades, a part of the advice, and the file after following that advice.
DOUBTS = {
    "no name below a solution": (
        f"Ada: {TWO}\n{WRONG}", [UNDECIDED_ADA], "put a name before it",
        f"Ada: {TWO}\nBob: {WRONG}"),
    "no name after a gap": (
        f"Ada: {TWO}\n\n{WRONG}", [ADA, ("", "undecided", "")], "put one before it",
        f"Ada: {TWO}\n\nBob: {WRONG}"),
    "names below": (
        f"{TWO}\nAda\n{WRONG}\nBob", [("", "undecided", ""), UNDECIDED_ADA, UNDECIDED_BOB],
        "put each first", f"Ada\n{TWO}\nBob\n{WRONG}"),
    "namesakes": (
        f"Ada: {TWO}\nada: {WRONG}", [UNDECIDED_ADA], "make the names different",
        f"Ada: {TWO}\nBob: {WRONG}"),
    "one ID": (
        f'Name,Email,Solution\nAda,a@x.org,"{TWO}"\nBob,a@x.org,{WRONG}\nCy,c@x.org,{ONE}',
        [UNDECIDED_ADA, ("Cy", "solved", "1")], "or the IDs different",
        f'Name,Email,Solution\nAda,a@x.org,"{TWO}"\nBob,b@x.org,{WRONG}'),
    "two students in a line": (
        f"Ada: {TWO} Bob: {WRONG}", [UNDECIDED_ADA], "in a new line", f"Ada: {TWO}\nBob: {WRONG}"),
    "a name in a message": (
        f"[10:00] Ada: hi\nBob: {WRONG}", [UNDECIDED_BOB, UNDECIDED_ADA], "move the solution",
        f"[10:00] Ada: {TWO}\n[10:01] Bob: {WRONG}"),
    "only a quotation": (
        f"[10:00] Ada: hi\n> {TWO}", [UNDECIDED_ADA], "delete the '>'",
        f"[10:00] Ada: hi\n{TWO}\n[10:01] Bob: {WRONG}"),
    "a correction": (
        f"Ada: {WRONG}\nsorry, I meant link n0 n6", [UNDECIDED_ADA], "leave only the moves",
        f"Ada: {TWO}\nBob: {WRONG}"),
    "above the header": (
        f'Ada,"{TWO}"\nName,Solution\nBob,{WRONG}', [UNDECIDED_ADA, BOB], "move it below",
        f'Name,Solution\nAda,"{TWO}"\nBob,{WRONG}'),
    "two columns": (
        f"Name,Solution,Other\nBob,{WRONG},{ONE}", [UNDECIDED_BOB], "delete one",
        f'Name,Solution,Other\nAda,"{TWO}","{TWO}"\nBob,{WRONG},'),
}


@pytest.mark.parametrize("kind", DOUBTS)
def test_a_doubtful_grade_is_undecided_until_the_file_is_corrected(kind):
    text, expected, advice, corrected = DOUBTS[kind]
    rows, notes = students(write("class.txt", text))
    assert rows == expected and advice in notes
    by_line = run("lesson", LESSON, "--grade", "class.txt")
    assert by_line.returncode == 1 and advice in by_line.stdout
    assert students(write("class.txt", corrected)) == ([ADA, BOB], "")


@pytest.mark.parametrize("text, expected", [
    (ONE, [("", "solved", "1")]),
    (f"Bob: {WRONG}\nBob: link n0 n2", [BOB]),
    (f"Cy: none\nDi: too hard\nBob: {WRONG}",
     [("Cy", "no solution", ""), ("Di", "no solution", ""), BOB]),
    (f"Ada: see below\n{TWO}", [ADA]),
    (f"[10:00] Bob: {WRONG}\nI think that link n3 n9 halves the ring.", [BOB])])
def test_a_file_with_one_reading_is_decided(text, expected):
    assert students(write("class.txt", text)) == (expected, "")


@pytest.mark.parametrize("text", [
    "Ada: link n0 n4\nlink n0 n8", "- Ada: link n0 n4\n- link n0 n8", "Ada: link n3 n9\nlink n0 n6",
    "1. Ada link n0 n4\n2. link n0 n8", f"Ada: {COMMAND} link n0 n4\nlink n0 n8"])
def test_a_second_line_of_moves_without_a_comma_is_undecided(text):
    rows, notes = students(write("class.txt", f"{text}\nBob: {WRONG}"))
    assert rows == [UNDECIDED_ADA, BOB]
    assert "may be more moves, or another solution" in notes


def test_a_line_that_an_unfinished_command_takes_is_undecided():
    _, notes = students(write("class.txt", f"Cy: gossip-tui crashed\nAda\n\nBob: {WRONG}"))
    assert "'Ada' may continue the unfinished command" in notes


@pytest.mark.parametrize("moves", [
    "- link n0 n4\n- link n0 n8", "1. link n0 n4\n2. link n0 n8", "1)link n0 n4\n2)link n0 n8",
    "* `link n0 n4`\n* `link n0 n8`", "•\u00a0link n0 n4\n•\u00a0link n0 n8",
    "– link n0 n4\n– link n0 n8", "(a) link n0 n4\n(b) link n0 n8", "link n0 n4,\nlink n0 n8"])
def test_the_items_of_a_list_are_one_solution(moves):
    write("class/Ada.md", moves)
    write("class/Bob.md", WRONG)
    write("class.txt", f"Ada:\n{moves}\nBob: {WRONG}")
    write("class.csv", f'Name,Solution\nAda,"{moves}"\nBob,{WRONG}')
    for path in ("class", "class.txt", "class.csv"):
        assert students(path) == ([ADA, BOB], ""), path


@pytest.mark.parametrize("label", ["Final: ", "Corrected version:\n", "Rings\n"])
def test_a_revision_or_the_title_of_the_lesson_is_no_student(label):
    assert students(write("class.txt", f"Ada\n{label}{TWO}\nBob: {WRONG}")) == ([ADA, BOB], "")


@pytest.mark.parametrize("start", ["Ada\nSection Two\n", "Ada: see below\nSection Two: "])
def test_a_name_without_a_solution_above_another_name_is_undecided(start):
    rows, notes = students(write("class.txt", start + TWO))
    assert rows[0] == UNDECIDED_ADA and "'Section Two' may have the solution of 'Ada'" in notes


def test_moves_in_a_sentence_are_undecided():
    sentence = "I added link n0 n4, link n0 n8."
    write("class/Ada.txt", f"{sentence}\nThen n6 is near.")
    write("class/Bob.txt", WRONG)
    write("beside.txt", f"Ada: {sentence}\nBob: {WRONG}")
    write("below.txt", f"Ada\n{sentence}\nBob: {WRONG}")
    write("class.csv", f'Name,Solution\nAda,"{sentence}"\nBob,{WRONG}')
    for path in ("class", "beside.txt", "below.txt", "class.csv"):
        rows, notes = students(path)
        assert rows == [UNDECIDED_ADA, BOB] and "part of a sentence" in notes, path


@pytest.mark.parametrize("text, note", [
    ("link n3 n9\nSorry, my answer is link n0 n6", "part of a sentence"),
    ("link n0 n4\nand then\nlink n0 n8", "may be more moves")])
def test_further_moves_in_a_message_are_undecided(text, note):
    write("class/Bob.txt", text)
    rows, notes = students("class")
    assert rows == [UNDECIDED_BOB] and note in notes


def test_another_name_in_a_file_is_its_author_only_if_it_has_all_solutions():
    write("class/Ada.txt", f"Lovelace: {TWO}")
    write("class/Bob.txt", f"{WRONG}\nCy: {ONE}")
    write("class/Di.txt", f"{WRONG}\n{ONE}")
    assert students("class")[0] == [
        ADA, UNDECIDED_BOB, ("Cy", "undecided", ""), ("Di", "solved", "1")]


def test_an_unread_file_matters_unless_the_text_solves_the_puzzle():
    for name, text in ("Ada", TWO), ("Bob", WRONG):
        write(f"class/{name}/solution.txt", text)
        write(f"class/{name}/more.pdf", "%PDF-1.4")
    assert students("class")[0] == [ADA, UNDECIDED_BOB]


def test_the_best_attempt_counts_and_students_of_one_name_stay_apart():
    path = write("class.csv", (
        f'Email,Name,Solution\na@x.org,Ada,"{TWO}"\nb@x.org,Ada,{WRONG}\n'
        f"A@x.org,Ada,link n0 n6\na@x.org,Ada,{WRONG}"))
    assert students(path)[0] == [("Ada", "solved", "1"), ("Ada", "not solved", "")]
    text = output("lesson", LESSON, "--grade", path)
    assert "Ada (b@x.org)" in text
    assert text.endswith("Students: 1 of 2 solved shortcut.\nSolutions: 2 of 4 solved.\n")


def test_the_column_of_names_is_named_and_can_be_chosen():
    path = write("class.csv", f'Time,NetID,Q1,Solution\n10:00,a1,Ada,"{TWO}"\n10:01,b2,Bob,{WRONG}')
    rows, notes = students(path)
    assert [row[0] for row in rows] == ["a1", "b2"]
    assert "names from 'NetID'" in notes and "--name-column" in notes
    for column in ("q1", "3"):
        assert students(path, "--name-column", column) == ([ADA, BOB], "")
    refusal("lesson", LESSON, "--grade", path, "--name-column", "who", says=["'NetID'"])
    refusal("lesson", LESSON, "--per-student", says=["add '--grade FILE'"])


def mail(sender, text, **options):
    message = email.message.EmailMessage()
    message["From"] = sender
    message.set_content(text, **options)
    return message


def test_saved_mails_are_decoded():
    messages = [
        mail("Jürgen <j@x.org>", f"Here is my solution: {TWO}".replace("'", "’"),
             cte="quoted-printable"),
        mail("Bob <b@x.org>", f"{WRONG}\n\n> Send a line like {ONE}", cte="base64"),
        mail("Ada <a@x.org>", f"<p>link n0 n4</p><p>link n0 n8</p><blockquote>{ONE}</blockquote>",
             subtype="html"),
        mail("c@x.org", "See the attachment."),
        mail("Di <d@x.org>", "See the attachment."),
    ]
    messages[0].add_alternative(f"<p>{TWO}</p>", subtype="html")
    messages[3].add_attachment(b"%PDF-1.4", maintype="application", subtype="pdf")
    messages[4].add_attachment(ONE.encode(), maintype="application", subtype="octet-stream")
    box = mailbox.mbox("class.mbox")
    for number, message in enumerate(messages):
        box.add(message)
        write(f"mails/{number}.eml", bytes(message).replace(b"\n", b"\r\n"))
    box.close()
    for path in ("class.mbox", "mails"):
        rows, notes = students(path)
        assert rows == [
            ("Jürgen", "solved", "2"), BOB, UNDECIDED_ADA, ("c@x.org", "undecided", ""),
            ("Di", "solved", "1")]
        assert "'link n0 n8' may be more moves" in notes
        assert "quoted solution" in notes and "application/pdf" in notes


@pytest.mark.parametrize("ada, bob", [
    ("Ada.txt", "Bob.txt"),
    ("Ada/solution.sh", "Bob/week 3/answer.md"),
    ("hw/Ada_12_assignsubmission_file/a.txt", "hw/Bob_13_assignsubmission_onlinetext/text.html"),
    ("Ada_101_5555_solution.txt", "Bob_LATE_102_text.html"),
    ("HW3_Ada_attempt_2026-12-20-10-00-00_a.txt", "HW3_Bob_attempt_2026-12-20-10-01-00_a.txt"),
])
def test_a_folder_has_a_file_or_a_folder_for_each_student(ada, bob):
    write(f"class/{ada}", f"# My best solution:\n{TWO}\n")
    write(f"class/{bob}", f"<p>{WRONG}</p>" if bob.endswith("html") else "link n3 n9")
    write("class/.DS_Store", b"\0\0")
    assert students("class") == ([ADA, BOB], "")


def test_no_file_of_a_folder_is_skipped_silently():
    write("class/Ada/solution.txt", TWO)
    write("class/Bob/solution.pdf", "%PDF-1.4")
    write("class/Cy/lesson.md", LESSON.read_text())
    pathlib.Path("class/Di").mkdir()
    pathlib.Path("class/Di/solution.txt").symlink_to("../Ada/solution.txt")
    rows, notes = students("class")
    assert rows == [ADA, UNDECIDED_BOB, ("Cy", "no solution", ""), ("Di", "undecided", "")]
    for part in ("'solution.pdf' is not plain text", "Cy/lesson.md is a lesson", "no regular file"):
        assert part in notes


def test_a_file_or_a_mail_in_another_encoding_is_named_and_loses_no_other():
    write("class/Ada.txt", TWO.encode("utf-16"))
    write("class/Bob.txt", f"Grüße\n{ONE}".encode("cp1252"))
    message = mail("Cy <c@x.org>", f"Grüße\n{ONE}", charset="latin-1", cte="base64")
    write("class/Cy.eml", bytes(message))
    rows, notes = students("class")
    assert rows == [ADA, UNDECIDED_BOB, ("Cy", "undecided", "")]
    assert "'Bob.txt' is not plain text in UTF-8" in notes and "text that is not UTF-8" in notes


@pytest.mark.parametrize("content, cause", [
    (b"PK\3\4", "workbook"), ("%PDF-1.4", "document"), (f'[{{"text": "{ONE}"}}]', "JSON")])
def test_other_formats_are_refused(content, cause):
    refusal("lesson", LESSON, "--grade", write("class.txt", content), says=[cause])
