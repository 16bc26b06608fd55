using System.CommandLine;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Audit;

/// <summary>Selects a part of the audit log. Immutable.</summary>
/// <param name="Commit">A prefix of a commit SHA.</param>
internal sealed record AuditLogFilter(DateTimeOffset? Since, ResourceKey? Resource, string? Commit)
{
    public bool Matches(ChangeSummary change) =>
        (Resource is null || Resource == change.History.Resource)
        && (
            Commit is null
            || (
                change.Cause is { IsHandApplied: false } cause
                && cause.Commit.Sha.StartsWith(Commit, StringComparison.OrdinalIgnoreCase)
            )
        );

    public bool Matches(AuditLogEntry entry) =>
        (Resource is null || Resource == entry.Envelope.Subject)
        && (
            Commit is null
            || EventText.CommitOf(entry.Envelope.Data)?.Sha.StartsWith(Commit, StringComparison.OrdinalIgnoreCase)
                == true
        );

    /// <summary>The flags that build a filter.</summary>
    internal sealed class Options
    {
        private readonly Option<string?> _since = CommonOptions.Text(
            "--since",
            "Show only entries newer than a relative duration, such as 90s, 15m, 36h or 7d, or a timestamp, "
                + "such as 2026-03-01T12:00:00Z.",
            "WHEN"
        );
        private readonly Option<string?> _resource = CommonOptions.Text(
            "--resource",
            "Show only entries for this resource.",
            "KIND/NAMESPACE/NAME"
        );
        private readonly Option<string?> _commit = CommonOptions.Text(
            "--commit",
            "Show only entries for this commit. A prefix of the SHA is enough.",
            "SHA"
        );

        public void AddTo(Command command)
        {
            command.Add(_since);
            command.Add(_resource);
            command.Add(_commit);
        }

        /// <exception cref="CliException">A value is invalid.</exception>
        public AuditLogFilter Read(ParseResult parsed, TimeProvider time) =>
            new(
                ParseSince(parsed.GetValue(_since), time.GetUtcNow()),
                ParseResource(parsed.GetValue(_resource)),
                parsed.GetValue(_commit)
            );

        private static DateTimeOffset? ParseSince(string? text, DateTimeOffset now) =>
            text is null
                ? null
                : Durations.TryParse(text, now)
                    ?? throw new CliException(
                        $"--since {text}: expected a duration such as 15m or 7d, or a timestamp such as "
                            + "2026-03-01T12:00:00Z"
                    );

        private static ResourceKey? ParseResource(string? text) =>
            text is null ? null
            : ResourceKey.TryParse(text, out var key) ? key
            : throw new CliException(
                $"--resource {text}: expected KIND/NAMESPACE/NAME, such as KafkaTopic/streaming/orders.v1"
            );
    }
}
