using System.Globalization;
using System.Text;
using System.Xml;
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
        var text = new StringBuilder();
        using (
            var xml = XmlWriter.Create(
                text,
                new XmlWriterSettings
                {
                    Indent = true,
                    NewLineChars = "\n",
                    OmitXmlDeclaration = true,
                }
            )
        )
            Write(xml, [.. JUnitCase.Of(report)]);
        return $"<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n{text}\n";
    }

    private static void Write(XmlWriter xml, List<JUnitCase> cases)
    {
        WriteSuiteStart(xml, "testsuites", "gitopskafka validate", cases);
        foreach (var suite in cases.GroupBy(test => test.File, StringComparer.Ordinal))
        {
            WriteSuiteStart(xml, "testsuite", suite.Key, [.. suite]);
            foreach (var test in suite)
                Write(xml, test);
            xml.WriteEndElement();
        }

        xml.WriteEndElement();
    }

    private static void WriteSuiteStart(XmlWriter xml, string element, string name, List<JUnitCase> cases)
    {
        xml.WriteStartElement(element);
        xml.WriteAttributeString("name", Sanitize(name));
        xml.WriteAttributeString("tests", Number(cases.Count));
        xml.WriteAttributeString("failures", Number(cases.Count(test => test.Errors.Any())));
        xml.WriteAttributeString("errors", "0");
        xml.WriteAttributeString("time", "0");
    }

    private static void Write(XmlWriter xml, JUnitCase test)
    {
        xml.WriteStartElement("testcase");
        xml.WriteAttributeString("classname", Sanitize(test.File));
        xml.WriteAttributeString("name", Sanitize(test.Name));
        xml.WriteAttributeString("file", Sanitize(test.File));
        if (test.Line > 0)
            xml.WriteAttributeString("line", Number(test.Line));
        xml.WriteAttributeString("time", "0");
        if (test.Errors.FirstOrDefault() is { } first)
        {
            xml.WriteStartElement("failure");
            xml.WriteAttributeString("message", Sanitize($"{first.Text} [{first.Error.RuleId}]"));
            xml.WriteAttributeString(
                "type",
                string.Join(' ', test.Errors.Select(problem => problem.Error.RuleId).Distinct(StringComparer.Ordinal))
            );
            xml.WriteString(Lines(test.Errors));
            xml.WriteEndElement();
        }

        if (test.Warnings.Any())
            xml.WriteElementString("system-out", Lines(test.Warnings));
        xml.WriteEndElement();
    }

    private static string Lines(IEnumerable<Problem> problems) =>
        Sanitize(string.Join('\n', problems.Select(ProblemLines.Of)));

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);

    // XML 1.0 cannot represent most control characters or unpaired surrogates.
    private static string Sanitize(string text) =>
        string.Concat(text.EnumerateRunes().Select(rune => IsValidInXml(rune) ? rune.ToString() : "\uFFFD"));

    private static bool IsValidInXml(Rune rune) =>
        rune.Value is '\n' || !(Rune.IsControl(rune) || rune.Value is 0xFFFE or 0xFFFF);
}
