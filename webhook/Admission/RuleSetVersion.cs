using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// The version of the rules for the Kubernetes audit annotations. It is the version of the assembly that contains the
/// rules.
/// </summary>
internal static class RuleSetVersion
{
    public static string Text { get; } = typeof(RuleSet).Assembly.GetName().Version?.ToString(3) ?? "unknown";
}
