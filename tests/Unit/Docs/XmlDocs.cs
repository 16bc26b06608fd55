using System.Reflection;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Reads the documentation comments of the product as Markdown.</summary>
/// <param name="nameOf">Returns the name that users know for a property that a comment refers to.</param>
internal sealed partial class XmlDocs(Func<string, string> nameOf)
{
    private static readonly ConcurrentDictionary<Assembly, Dictionary<string, XElement>> Members = new();

    public string Summary(Type type) => ToMarkdown(Find(type, "T", "")?.Element("summary"));

    /// <summary>Returns the summary, value and remarks of a property, or the text of its record parameter.</summary>
    public string Describe(Type type, string property)
    {
        var parameters = Find(type, "T", "")?.Elements("param") ?? [];
        if (parameters.FirstOrDefault(element => element.Attribute("name")?.Value == property) is { } parameter)
            return ToMarkdown(parameter);

        var member = Find(type, "P", $".{property}");
        XElement?[] parts = [member?.Element("summary"), member?.Element("value"), member?.Element("remarks")];
        return string.Join(' ', parts.OfType<XElement>().Select(ToMarkdown));
    }

    private static XElement? Find(Type type, string kind, string suffix) =>
        Members.GetOrAdd(type.Assembly, Load).GetValueOrDefault($"{kind}:{type.FullName!.Replace('+', '.')}{suffix}");

    private static Dictionary<string, XElement> Load(Assembly assembly) =>
        XDocument
            .Load(Path.ChangeExtension(assembly.Location, "xml"), LoadOptions.PreserveWhitespace)
            .Descendants("member")
            .DistinctBy(member => member.Attribute("name")!.Value, StringComparer.Ordinal)
            .ToDictionary(member => member.Attribute("name")!.Value, StringComparer.Ordinal);

    private string ToMarkdown(XElement? element) =>
        Whitespace().Replace(string.Concat(element?.Nodes().Select(FormatNode) ?? []), " ").Trim();

    private string FormatNode(XNode node) =>
        node switch
        {
            XText text => MarkdownPage.FromPlainText(text.Value),
            XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
            XElement see when see.Attribute("cref")?.Value is ['P', ':', .. var property] =>
                $"`{nameOf(property.Split('.')[^1])}`",
            _ => throw new InvalidOperationException($"{node} means nothing to users; reword the comment"),
        };

    [GeneratedRegex(@"\s+")]
    private static partial Regex Whitespace();
}
