using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Integration.Generated.Comparison;

/// <summary>
/// The differences that no simulator could avoid, which inherent-differences.yaml lists with their reasons.
/// </summary>
internal static class InherentDifferences
{
    private static readonly string ListFile = Path.Combine(
        Checkout.Root,
        "tests/Integration/Generated/Comparison/inherent-differences.yaml"
    );

    private static readonly Regex[] Patterns =
    [
        .. YamlFiles
            .Parse(File.ReadAllText(ListFile))
            .AsArray()
            .SelectMany(entry => entry!["patterns"].Strings())
            .Select(pattern => new Regex($"^(?:{pattern})")),
    ];

    public static bool Contain(string difference) => Array.Exists(Patterns, pattern => pattern.IsMatch(difference));
}
