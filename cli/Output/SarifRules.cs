using GitOpsKafka.Cli.Commands;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Describes rules in SARIF. Code hosts display the short description, the full description and the help, and require
/// all three:
/// https://docs.github.com/en/code-security/code-scanning/integrating-with-code-scanning/sarif-support-for-code-scanning.
/// Pure.
/// </summary>
internal static class SarifRules
{
    public static JsonObject Of(string id) =>
        RuleCatalog.All.FirstOrDefault(rule => rule.Id == id) is { } definition
            ? Describe(
                id,
                definition.Severity == Severity.Deny ? "error" : "warning",
                definition.Title,
                definition.Why,
                "The message of each finding gives the allowed values and the remedy. For details, run: "
                    + $"gitopskafka rules {id}"
            )
            : Describe(id, "error", id, "The revision is rejected.", "The message of each finding gives the remedy.");

    private static JsonObject Describe(string id, string level, string title, string rationale, string remedy) =>
        new()
        {
            ["id"] = id,
            ["shortDescription"] = Text(title),
            ["fullDescription"] = Text(rationale),
            ["help"] = Text($"{rationale} {remedy}"),
            ["defaultConfiguration"] = new JsonObject { ["level"] = level },
        };

    private static JsonObject Text(string text) => new() { ["text"] = SarifMessage.Escape(text) };
}
