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


def write(path, content):
    path = pathlib.Path(path)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content if isinstance(content, bytes) else content.encode())
    return path


def students(path, *options):
    """Returns the name, result and score of each student, and the notes on standard error."""
    ended = run("lesson", LESSON, "--grade", path, "--per-student", "--format", "csv", *options)
    assert ended.returncode == 0, ended.stderr
    rows = csv.DictReader(io.StringIO(ended.stdout))
    return [(r["student"], r["shortcut result"], r["shortcut score"]) for r in rows], ended.stderr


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


def test_a_solution_without_a_name_is_not_that_of_the_previous_student():
    rows, notes = students(write("class.txt", f"Bob: {WRONG}\n{ONE}"))
    assert rows == [BOB, ("", "solved", "1")]
    assert "Line 2 has no name." in notes


@pytest.mark.parametrize("text", [
    "Ada: link n0 n4\nlink n0 n8", "- Ada: link n0 n4\n- link n0 n8",
    "1. Ada link n0 n4\n2. link n0 n8", f"Ada: {COMMAND} link n0 n4\nlink n0 n8"])
def test_a_line_that_is_joined_without_a_comma_is_named(text):
    rows, notes = students(write("class.txt", f"{text}\nBob: {WRONG}"))
    assert rows == [ADA, BOB]
    assert "Line 2 adds" in notes and "may be another solution" in notes


def test_a_line_that_an_unfinished_command_takes_is_named():
    _, notes = students(write("class.txt", f"Cy: gossip-tui crashed\nAda\n\nBob: {WRONG}"))
    assert "Line 2 adds 'Ada' to the unfinished command" in notes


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
def test_a_name_without_a_solution_above_another_name_is_named(start):
    _, notes = students(write("class.txt", start + TWO))
    assert "no solution of 'Ada': check that 'Section Two' in line 2 is another student" in notes


def test_moves_in_a_sentence_are_graded_with_a_warning():
    sentence = "I added link n0 n4, link n0 n8."
    write("class/Ada.txt", f"{sentence}\nThen n6 is near.")
    write("class/Bob.txt", WRONG)
    write("beside.txt", f"Ada: {sentence}\nBob: {WRONG}")
    write("below.txt", f"Ada\n{sentence}\nBob: {WRONG}")
    write("class.csv", f'Name,Solution\nAda,"{sentence}"\nBob,{WRONG}')
    for path in ("class", "beside.txt", "below.txt", "class.csv"):
        rows, notes = students(path)
        assert rows == [ADA, BOB] and "part of a sentence" in notes, path


@pytest.mark.parametrize("text, note", [
    ("link n3 n9\nSorry, my answer is link n0 n6", "which are not graded"),
    ("link n0 n4\nand then\nlink n0 n8", "may be more moves")])
def test_further_moves_in_a_message_are_named(text, note):
    write("class/Bob.txt", text)
    rows, notes = students("class")
    assert rows == [BOB] and note in notes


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
            ("Jürgen", "solved", "2"), BOB, ADA, ("c@x.org", "invalid", ""), ("Di", "solved", "1")]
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
    assert rows == [ADA, ("Bob", "invalid", ""), ("Cy", "no solution", ""), ("Di", "invalid", "")]
    for part in ("'solution.pdf' is not plain text", "Cy/lesson.md is a lesson", "no regular file"):
        assert part in notes


def test_a_file_or_a_mail_in_another_encoding_is_named_and_loses_no_other():
    write("class/Ada.txt", TWO.encode("utf-16"))
    write("class/Bob.txt", f"Grüße\n{ONE}".encode("cp1252"))
    message = mail("Cy <c@x.org>", f"Grüße\n{ONE}", charset="latin-1", cte="base64")
    write("class/Cy.eml", bytes(message))
    rows, notes = students("class")
    assert rows == [ADA, ("Bob", "invalid", ""), ("Cy", "invalid", "")]
    assert "'Bob.txt' is not plain text in UTF-8" in notes and "text that is not UTF-8" in notes


@pytest.mark.parametrize("content, cause", [
    (b"PK\3\4", "workbook"), ("%PDF-1.4", "document"), (f'[{{"text": "{ONE}"}}]', "JSON")])
def test_other_formats_are_refused(content, cause):
    refusal("lesson", LESSON, "--grade", write("class.txt", content), says=[cause])
