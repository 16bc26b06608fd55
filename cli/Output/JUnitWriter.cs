using System.Xml;
using System.Xml.Linq;
using GitOpsKafka.Cli.Desired;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Writes problems as JUnit XML, which CI systems can display. Each file is a test suite and each document is a test
/// case, which fails if it has errors and lists its warnings as output. All errors go into one <c>failure</c> element,
/// because Jenkins reads only the first. The <c>time</c> attributes exist because some viewers require them. Pure.
/// Source: https://github.com/testmoapp/junitxml.
/// </summary>
internal static class JUnitWriter
{
    public static string Write(ManifestReport report)
    {
        var cases = JUnitCase.Of(report).ToList();
        var suites = cases
            .GroupBy(test => test.File, StringComparer.Ordinal)
            .Select(file => Suite("testsuite", file.Key, [.. file], file.Select(Case)));
        var settings = new XmlWriterSettings
        {
            Indent = true,
            NewLineChars = "\n",
            OmitXmlDeclaration = true,
        };
        var text = new StringBuilder();
        using (var xml = XmlWriter.Create(text, settings))
            Suite("testsuites", "gitopskafka validate", cases, suites).WriteTo(xml);

        return $"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{text}\n";
    }

    private static XElement Suite(string element, string name, List<JUnitCase> cases, IEnumerable<XElement> children) =>
        new(
            element,
            new XAttribute("name", Sanitize(name)),
            new XAttribute("tests", cases.Count),
            new XAttribute("failures", cases.Count(test => test.Errors.Any())),
            new XAttribute("errors", 0),
            new XAttribute("time", 0),
            children
        );

    private static XElement Case(JUnitCase test) =>
        new(
            "testcase",
            new XAttribute("classname", Sanitize(test.File)),
            new XAttribute("name", Sanitize(test.Name)),
            new XAttribute("file", Sanitize(test.File)),
            test.Line > 0 ? new XAttribute("line", test.Line) : null,
            new XAttribute("time", 0),
            test.Errors.Any() ? Failure([.. test.Errors]) : null,
            test.Warnings.Any() ? new XElement("system-out", Lines(test.Warnings)) : null
        );

    private static XElement Failure(List<Problem> errors) =>
        new(
            "failure",
            new XAttribute("message", Sanitize($"{errors[0].Text} [{errors[0].Error.RuleId}]")),
            new XAttribute("type", string.Join(' ', errors.Select(problem => problem.Error.RuleId).Distinct())),
            Lines(errors)
        );

    private static string Lines(IEnumerable<Problem> problems) =>
        Sanitize(string.Join('\n', problems.Select(ProblemLines.Of)));

    // XML 1.0 cannot represent most control characters or unpaired surrogates.
    private static string Sanitize(string text) =>
        string.Concat(text.EnumerateRunes().Select(rune => IsValidInXml(rune) ? rune.ToString() : "\uFFFD"));

    private static bool IsValidInXml(Rune rune) =>
        rune.Value is '\n' || !(Rune.IsControl(rune) || rune.Value is 0xFFFE or 0xFFFF);
}
