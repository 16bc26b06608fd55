using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-07, CN-24 and CN-25: the plugins of Connect workers.</summary>
internal static class ConnectPluginRules
{
    private const string ChecksumRequired =
        "must be set for an http URL, because the download cannot be verified otherwise";

    private const string NoControlCharacters = "must not contain line breaks, tabs or other control characters";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
            "CN-24",
            Severity.Deny,
            PluginImageChecks.Title,
            PluginImageChecks.Rationale,
            (connect, _) => PluginImageChecks.Check(connect.Spec.PluginImages, [connect.Spec.Template])
        ),
        Rule.State<KafkaConnect>(
            "CN-25",
            Severity.Deny,
            PluginImageChecks.ReporterTitle,
            PluginImageChecks.ReporterRationale,
            (connect, _) =>
                PluginImageChecks.CheckReporter(connect.Spec.Metrics, connect.Spec.PluginImages, connect.Spec.Config)
        ),
        Rule.State<KafkaConnect>(
                "CN-07",
                Severity.Deny,
                "Plugins have unique names and verifiable artifacts",
                "Plugins with the same name would share a directory. "
                    + "A file that is downloaded over HTTP without a sha512 checksum could be tampered with.",
                CheckPlugins
            )
            .InSchema(
                new CelConstraint(
                    "spec.plugins[].artifacts[].sha512",
                    "!self.url.startsWith('http://') || has(self.sha512)",
                    FieldErrorType.Required,
                    ChecksumRequired
                )
                {
                    Scope = "spec.plugins[].artifacts[]",
                }
            ),
    ];

    private static IEnumerable<Finding> CheckPlugins(KafkaConnect connect, RuleInput input)
    {
        var names = new HashSet<string?>(StringComparer.Ordinal);
        foreach (var (index, plugin) in (connect.Spec.Plugins ?? []).Index().Where(entry => entry.Item is not null))
        {
            var path = FieldPath.Spec.Field("plugins").Index(index);
            if (!names.Add(plugin.Name))
                yield return Finding.Duplicate(path.Field("name"), Print.Value(plugin.Name ?? ""));
            if (plugin.Artifacts is not { Count: > 0 })
                yield return Finding.Required(path.Field("artifacts"), "must have at least one artifact");
            foreach (
                var (position, _) in (plugin.Artifacts ?? [])
                    .Index()
                    .Where(entry => entry.Item is { Sha512: null } && IsPlainHttp(entry.Item.Url))
            )
                yield return Finding.Required(
                    path.Field("artifacts").Index(position).Field("sha512"),
                    ChecksumRequired
                );
            foreach (var (position, artifact) in (plugin.Artifacts ?? []).Index())
            {
                // The URL is not printed, because it can contain credentials.
                if (artifact?.Url?.Any(char.IsControl) == true)
                    yield return Finding.InvalidWithoutValue(
                        path.Field("artifacts").Index(position).Field("url"),
                        NoControlCharacters
                    );
            }
        }
    }

    private static bool IsPlainHttp(string? url) =>
        url?.StartsWith("http://", StringComparison.OrdinalIgnoreCase) == true;
}
