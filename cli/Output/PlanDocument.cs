using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Observers;
using GitOpsKafka.Platform.BackupProtocol;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.FollowUps;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// The JSON and YAML form of a plan. The property names are a stable interface. Values that may be secrets are
/// redacted.
/// </summary>
internal sealed record PlanDocument(
    string PlanId,
    ResourceKey Source,
    string Commit,
    string Summary,
    IEnumerable<PlanDocument.Entry> Changes
)
{
    /// <summary>How many documents belong to other tools.</summary>
    public int Skipped { get; init; }

    /// <summary>What limits the plan as a whole, such as a source that is not installed.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    public IEnumerable<OutstandingEntry> Outstanding { get; init; } = [];

    /// <summary>The further writes that the worker makes if they are needed.</summary>
    public IEnumerable<FollowUpEntry> FollowUps { get; init; } = [];

    /// <summary>What the admission webhook will deny.</summary>
    public IReadOnlyList<string> Denials { get; init; } = [];

    /// <summary>What Kafka, a registry or Kafka Connect will reject.</summary>
    public IReadOnlyList<string> Rejections { get; init; } = [];

    /// <summary>The warnings of the rules for the resources that the plan changes.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The servers whose query failed, each with the cause.</summary>
    public IReadOnlyList<string> Unknown { get; init; } = [];

    /// <summary>The risks and the rejections that the plan cannot rule out without the response of a server.</summary>
    public IReadOnlyList<string> Unchecked { get; init; } = [];

    public static PlanDocument Of(Plan plan, Revision revision, PlanBackups backups, PlanNotices notices) =>
        new(
            plan.Id,
            revision.Commit.Source,
            revision.Commit.Sha,
            notices.Summarize(plan),
            plan.Changes.Select(change =>
                Entry.Of(change, backups) with
                {
                    Records = notices.RecordsOf(change),
                    Validation = notices.ValidationOf(change),
                    Note = notices.RemarkOf(change),
                }
            )
        )
        {
            Skipped = revision.Skipped,
            Notes = notices.Notes,
            Denials = notices.Denials,
            Rejections = [.. notices.Rejections.Select(rejection => rejection.Text)],
            Warnings = notices.Warnings,
            Unknown = notices.Unknown,
            Unchecked = notices.Unchecked,
            Outstanding = plan.Outstanding.Select(OutstandingEntry.Of),
            FollowUps = notices.FollowUps.Select(FollowUpEntry.Of),
        };

    /// <param name="Objects">The Kubernetes objects; empty if their names are unknown, and for a write to a server.</param>
    internal sealed record FollowUpEntry(
        ResourceKey Resource,
        FollowUpAction Action,
        string Summary,
        IEnumerable<string> Objects
    )
    {
        public static FollowUpEntry Of(FollowUp followUp) =>
            new(followUp.Resource, followUp.Action, followUp.Summary, followUp.Objects.Select(key => $"{key}"));
    }

    /// <summary>An earlier change that is not complete.</summary>
    internal sealed record OutstandingEntry(
        ResourceKey Resource,
        OutstandingState State,
        string? Reason,
        string? Message,
        IEnumerable<PlannedEffect> Effects
    )
    {
        public static OutstandingEntry Of(OutstandingWork work) =>
            new(work.Key, work.State, work.Reason, work.Message, work.Effects.Select(PlannedEffect.Of));
    }

    /// <param name="Managers">The field managers that caused the drift; null if the change has another cause.</param>
    internal sealed record Entry(
        string ChangeId,
        ResourceKey Resource,
        ChangeOperation Operation,
        RiskClass Risk,
        string? Location,
        IEnumerable<string>? Managers,
        IEnumerable<FieldDelta> Deltas,
        IEnumerable<PlannedEffect> Effects,
        BlockReason? Blocked
    )
    {
        /// <summary>Each risk with its cause, in increasing order of severity; null for a safe change.</summary>
        public IEnumerable<Hazard>? Risks { get; init; }

        /// <summary>The settings that let Kafka delete records sooner; null if there are none.</summary>
        public string? DataLoss { get; init; }

        /// <summary>The records that the change can destroy; null unless Kafka has counted them.</summary>
        public RecordsAtRisk? Records { get; init; }

        /// <summary>Whether the change is <c>rejected</c> by its server or <c>unchecked</c>; otherwise null.</summary>
        public string? Validation { get; init; }

        /// <summary>A consequence of the change that its effects do not show; null if there is none.</summary>
        public string? Note { get; init; }

        /// <summary>The backup of each topic that the change deletes; null if it deletes none.</summary>
        public IEnumerable<TopicCoverage>? Backups { get; init; }

        /// <summary>What the change would restore; null unless it creates a restore.</summary>
        public RestorePreview? Restore { get; init; }

        public static Entry Of(Change change, PlanBackups backups) =>
            new(
                change.Id,
                change.Key,
                change.Operation,
                change.Risk,
                change.Desired is { Location.Length: > 0 } desired ? desired.Location : null,
                change.Cause is Cause.FromDrift drift ? drift.Managers : null,
                change.Deltas.Select(Redaction.Of),
                change.Effects.Select(PlannedEffect.Of),
                change.Blocked
            )
            {
                Risks = change.Hazards.Any() ? change.Hazards : null,
                DataLoss = change.DataLoss,
                Backups = backups.CoverageOf(change),
                Restore = backups.PreviewOf(change),
            };
    }
}
