using System.Text.Json;
using System.Text.Json.Serialization;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Output;

/// <summary>The JSON and YAML form of a change in the audit log. The property names are a stable interface.</summary>
/// <param name="Outcome">One of applied, failed, superseded, unchanged, blocked, withdrawn, retrying and open.</param>
/// <param name="Events">Null in the output of <c>audit list</c>.</param>
internal sealed record ChangeDocument(
    string ChangeId,
    ResourceKey Resource,
    DateTimeOffset Time,
    ChangeOperation? Operation,
    CauseData? Cause,
    string Outcome,
    string? Remark,
    double? DurationMs,
    IEnumerable<FieldDelta> Deltas,
    IEnumerable<EffectData> Effects,
    IEnumerable<ChangeDocument.Entry>? Events
)
{
    /// <summary>What the canary measured during the change. Absent if that is unknown.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ClientImpactData? Clients { get; init; }

    /// <summary>The warnings of the rules for an update from Git. Absent if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IEnumerable<string>? Warnings { get; init; }

    /// <summary>The reasons for which the webhook denies an update from Git. Absent if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IEnumerable<string>? Denials { get; init; }

    /// <summary>The deletion outside Git that caused the change. Absent if it has another cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public OutsideDeletion? Deletion { get; init; }

    public static ChangeDocument Of(ChangeSummary change, IEnumerable<AuditLogEntry>? events = null) =>
        new(
            change.History.ChangeId,
            change.History.Resource,
            change.Time,
            change.Operation,
            change.Cause,
            change.Outcome,
            change.Remark,
            change.Duration?.TotalMilliseconds,
            change.Deltas,
            change.Effects,
            events?.Select(Entry.Of)
        )
        {
            Clients = change.Clients,
            Deletion = change.Deletion,
            Warnings = change.Warnings.IsEmpty ? null : change.Warnings,
            Denials = change.Denials.IsEmpty ? null : change.Denials,
        };

    /// <param name="Event">The event exactly as it was published.</param>
    internal sealed record Entry(int Partition, long Offset, JsonElement Event)
    {
        public static Entry Of(AuditLogEntry entry) =>
            new(entry.Record.Partition, entry.Record.Offset, JsonElement.Parse(entry.Record.Bytes.Span));
    }
}
