using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// The JSON and YAML form of a plan. The property names are a stable interface. Values that may be secrets are
/// redacted.
/// </summary>
internal static class PlanDocument
{
    public static object Of(Plan plan, Revision revision, PlanBackups backups, PlanNotices notices) =>
        new
        {
            planId = plan.Id,
            source = revision.Commit.Source,
            commit = revision.Commit.Sha,
            summary = notices.Summarize(plan),
            changes = plan.Changes.Select(change => OfChange(change, backups, notices)),
            // How many documents belong to other tools.
            skipped = revision.Skipped,
            // What limits the plan as a whole, such as a source that is not installed.
            notes = notices.Notes,
            // The earlier changes that are not complete.
            outstanding = plan.Outstanding.Select(work => new
            {
                resource = work.Key,
                state = work.State,
                reason = work.Reason,
                message = work.Message,
                effects = work.Effects.Select(OfEffect),
            }),
            // The further writes that the worker makes if they are needed.
            followUps = notices.FollowUps.Select(followUp => new
            {
                resource = followUp.Resource,
                action = followUp.Action,
                summary = followUp.Summary,
                // The Kubernetes objects; empty if their names are unknown, and for a write to a server.
                objects = followUp.Objects.Select(key => $"{key}"),
            }),
            // What the admission webhook will deny.
            denials = notices.Denials,
            // What Kafka, a registry or Kafka Connect will reject.
            rejections = notices.Rejections.Select(rejection => rejection.Text),
            // The warnings of the rules for the resources that the plan changes.
            warnings = notices.Warnings,
            // The servers whose query failed, each with the cause.
            unknown = notices.Unknown,
            // The risks and the rejections that the plan cannot rule out without the response of a server.
            @unchecked = notices.Unchecked,
        };

    private static object OfChange(Change change, PlanBackups backups, PlanNotices notices) =>
        new
        {
            changeId = change.Id,
            resource = change.Key,
            operation = change.Operation,
            risk = change.Risk,
            location = change.Desired is { Location.Length: > 0 } desired ? desired.Location : null,
            // The field managers that caused the drift; null if the change has another cause.
            managers = (change.Cause as Cause.FromDrift)?.Managers,
            deltas = change.Deltas.Select(Redaction.Of),
            effects = change.Effects.Select(OfEffect),
            blocked = change.Blocked,
            // Each risk with its cause, in increasing order of severity; null for a safe change.
            risks = change.Hazards.Any() ? change.Hazards : null,
            // The settings that let Kafka delete records sooner; null if there are none.
            dataLoss = change.DataLoss,
            // The records that the change can destroy; null unless Kafka has counted them.
            records = notices.RecordsOf(change),
            // Whether the change is "rejected" by its server or "unchecked"; otherwise null.
            validation = notices.ValidationOf(change),
            // A consequence of the change that its effects do not show; null if there is none.
            note = notices.RemarkOf(change),
            // The backup of each topic that the change deletes; null if it deletes none.
            backups = backups.CoverageOf(change),
            // What the change would restore; null unless it creates a restore.
            restore = backups.PreviewOf(change),
        };

    private static object OfEffect(Effect effect)
    {
        var data = EffectData.Of(effect);
        var plan = (effect as IReplicaMoveEffect)?.Plan;
        return new
        {
            kind = data.Kind,
            summary = data.Summary,
            risk = data.Risk,
            // The partitions whose replicas move, each with the reason; null if none moves or Kafka was not queried.
            moves = plan is { IsEmpty: false } ? plan.Moves.ToList() : null,
        };
    }
}
