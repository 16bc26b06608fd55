using System.Reflection;
using GitOpsKafka.Platform.Gating;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/waits.md</c> from the classes of the <see cref="EffectGate"/>.</summary>
internal static class WaitsPage
{
    private const string Automatic = "The reconciler requests the change again if Git still has it.";
    private const string Resume = "[Resume it](../guides/operations.md#suspend-and-resume).";

    /// <summary>The name, the cause and the way out of each blocker.</summary>
    private static readonly Dictionary<Blocker, string[]> Rows = new()
    {
        [Blocker.Cancellation] = ["cancellation", "The operation was canceled.", "Request it again."],
        [Blocker.StaleRequest] =
        [
            "old request",
            "The request is older than the worker, or than 10 minutes.",
            Automatic,
        ],
        [Blocker.ResourceSuspension] = ["suspended resource", "The resource has `gitopskafka.io/suspend`.", Resume],
        [Blocker.SourceSuspension] = ["suspended source", "The source has that annotation, or `spec.suspend`.", Resume],
        [Blocker.ReconcilerPause] = ["paused reconciler", "The reconciler runs with `--paused`.", "Remove the flag."],
        [Blocker.NewerRequest] =
        [
            "newer change",
            "Another change of the resource is queued.",
            "That change runs next.",
        ],
        [Blocker.UnknownHead] =
        [
            "unread commit",
            "The newest commit is unread or has errors.",
            "Push a valid commit, or restore the access to the repository.",
        ],
        [Blocker.Unconfirmed] = ["no confirmation", "Git may have changed while the change was waiting.", Automatic],
        [Blocker.Restore] =
        [
            "restore",
            "A KafkaRestore is writing a topic that the resource needs.",
            "Let the [restore](../guides/restore.md) finish.",
        ],
        [Blocker.Approval] = ["approval", "The operation needs an approval.", "Approve it as the message describes."],
        [Blocker.Pause] = ["pause", "The cluster has `gitopskafka.io/paused`.", "Remove the annotation."],
        [Blocker.Hold] = ["hold", "`gitopskafka.io/hold` names the pod.", "Remove the pod from the annotation."],
        [Blocker.ErrorBudget] =
        [
            "error budget",
            "An error budget [burns too fast](../guides/monitoring.md#pauses).",
            "Wait, or set `pauseChanges: false`.",
        ],
        [Blocker.Window] = ["window", "No maintenance window is open.", "Wait, or edit `spec.rolling.windows`."],
    };

    public static string Generate()
    {
        var blockers = Enum.GetValues<Blocker>().Where(blocker => blocker != Blocker.None).ToList();
        var effects = typeof(EffectClass)
            .GetProperties(BindingFlags.Public | BindingFlags.Static)
            .OrderBy(property => property.MetadataToken)
            .Select(property => (EffectClass)property.GetValue(null)!);

        var page = new MarkdownPage("What stops what", nameof(WaitsPage));
        page.Add(
            """
            A change starts only if its plan is not [blocked](reasons.md#blocked-changes) and the first row allows it.
            The other rows apply just before each action. Except in a forced rollback, a running node also goes down
            only if [that is safe](../guides/upgrades.md#rolling-restarts). An eviction depends only on safety.
            """
        );
        page.AddTable(["Action", "Stopped by"], effects.Select(Row));
        page.Add("## Causes and remedies");
        page.AddTable(["Stopped by", "Cause", "Remedy"], blockers.Select(blocker => Rows[blocker]));
        return page.ToString();

        string[] Row(EffectClass effect)
        {
            var names = blockers.Where(effect.IsStoppedBy).Select(blocker => NameOf(blocker, effect)).OfType<string>();
            return [effect.Description, string.Join(", ", names.DefaultIfEmpty("nothing"))];
        }
    }

    /// <summary>Users decide only about work that has a record. A finalization has an approval of its own.</summary>
    /// <returns>Null if nothing can cause the blocker for this class.</returns>
    private static string? NameOf(Blocker blocker, EffectClass effect)
    {
        var name = Rows[blocker][0];
        if (blocker is not (Blocker.Cancellation or Blocker.Approval))
            return name;
        if (effect == EffectClass.IrreversibleUpdate)
            return $"{name} (offsets only)";
        return blocker == Blocker.Approval && effect.IsFinalization ? name : null;
    }
}
