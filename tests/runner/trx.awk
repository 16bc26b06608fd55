# trx.awk: reads the TRX reports of dotnet test. The variable "mode" selects the output:
#
#   count      the numbers of passed, failed and skipped tests
#   skipped    each skipped test with its reason
#   failed     each failed test with its message
#   output     each passed test that wrote output, with that output
#   durations  the seconds and the name of each test
#
# TRX is XML without line breaks inside tags, so awk can split it at "<". No XML tool is available on every machine.
function decode(s) {
  gsub(/&lt;/, "<", s); gsub(/&gt;/, ">", s); gsub(/&quot;/, "\"", s); gsub(/&apos;/, "'", s)
  gsub(/&#xD;|\r/, "", s); gsub(/&#xA;/, "\n", s); gsub(/&amp;/, "\\&", s)
  return s
}
function attribute(s, name,   at) {
  at = index(s, " " name "=\"")
  if (!at) return ""
  s = substr(s, at + length(name) + 3)
  return decode(substr(s, 1, index(s, "\"") - 1))
}
function text(s) { return decode(substr(s, index(s, ">") + 1)) }
# The end of a long message usually has the cause.
function shortened(s) { return length(s) <= 2000 ? s : substr(s, 1, 500) "\n…\n" substr(s, length(s) - 1499) }
function indented(s) { sub(/[ \n]+$/, "", s); gsub(/\n/, "\n    ", s); return "    " s }
function seconds(duration,   part) { split(duration, part, ":"); return part[1] * 3600 + part[2] * 60 + part[3] }

BEGIN { RS = "<" }
/^UnitTestResult / {
  name = attribute($0, "testName"); outcome = attribute($0, "outcome"); output = ""; message = ""
  count[outcome]++
  if (mode == "durations") { sub(/\n.*/, "", name); print seconds(attribute($0, "duration")), name }
}
/^StdOut>/ { output = text($0) }
/^Message>/ { message = text($0) }
/^\/UnitTestResult>/ || (/^UnitTestResult / && /\/>[ \n\r]*$/) {
  if (mode == "skipped" && outcome == "NotExecuted") {
    reason = message != "" ? message : output
    sub(/\n.*/, "", reason)
    print "  " name ": " reason
  }
  if (mode == "output" && outcome == "Passed" && output != "") print "  " name "\n" indented(output)
  if (mode == "failed" && outcome == "Failed") print "  " name "\n" indented(shortened(message))
}
END {
  failed = count["Failed"] + count["Error"] + count["Timeout"] + count["Aborted"]
  if (mode == "count") print count["Passed"] + 0, failed, count["NotExecuted"] + 0
}
