using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// Selects fields by <see cref="SpecField.Id"/>. An asterisk matches any text, and <c>{a,b}</c> either text. Immutable.
/// </summary>
internal sealed class FieldPattern(string glob)
{
    private readonly Regex _expression = new(
        $"^{glob.Replace(".", @"\.").Replace("*", ".*").Replace("{", "(?:").Replace(',', '|').Replace('}', ')')}$"
    );

    public bool Matches(SpecField field) => _expression.IsMatch(field.Id);

    public override string ToString() => glob;
}
