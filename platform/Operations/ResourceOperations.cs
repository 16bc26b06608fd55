using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>Compares the records of a resource with what its <see cref="OperationType"/>s find. Pure.</summary>
public static class ResourceOperations
{
    /// <summary>One commit can delay thousands of deletions, each of which looks up its records.</summary>
    private static readonly ConditionalWeakTable<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ILookup<string?, KubeObject>
    > ByResource = [];

    /// <summary>Returns the label selector for the records of a resource.</summary>
    public static string SelectorOf(KubeObject live) => $"{KafkaOperation.ResourceUidLabel}={live.Uid}";

    /// <summary>Returns the resource in whose namespace the records of a resource are.</summary>
    public static ResourceKey ServerOf(KubeObject live) =>
        ResourceKinds.ParentOf(live) ?? ResourceKinds.ResourceOf(live.Key);

    /// <summary>Returns the observed records of a resource, oldest first.</summary>
    public static IEnumerable<KafkaOperation> Of(KubeObject live, ObservedState observed) =>
        observed.Objects.TryGetValue(ResourceType.KafkaOperations, out var records)
            ? ByResource
                .GetValue(records, all => all.Values.ToLookup(record => record.Label(KafkaOperation.ResourceUidLabel)))[
                    live.Uid
                ]
                .Where(record => record.Key.Namespace == ServerOf(live).Namespace)
                .Select(KafkaOperation.Read)
                .OfType<KafkaOperation>()
                .OrderBy(NumberOf)
            : [];

    /// <summary>Returns the next record of a resource.</summary>
    public static KafkaOperation Open(
        OperationType type,
        DueOperation operation,
        KubeObject live,
        ObservedState observed
    ) => Create(type, operation, Of(live, observed).Select(NumberOf).DefaultIfEmpty().Max() + 1, live, observed);

    /// <summary>Returns the writes that bring the records up to date, with the results first.</summary>
    /// <param name="only">The type whose records are compared; null for all types of the kind.</param>
    public static List<RecordUpdate> PlanUpdates(KubeObject live, ObservedState observed, OperationType? only = null)
    {
        var records = Of(live, observed).ToList();
        var number = records.Select(NumberOf).DefaultIfEmpty().Max();
        var updates = new List<RecordUpdate>();
        foreach (var type in only is null ? ResourceKinds.Get(live.Key.Type.Kind).Operations : [only])
        {
            var due = type.FindDue(live, observed).ToDictionary(operation => operation.Target);
            foreach (var record in records.Where(record => record.Spec.Type == type.Name && !record.IsFinished))
            {
                if (!due.Remove(record.Spec.Target, out var operation))
                {
                    if (type.Conclude(record, live, observed) is { } result)
                        updates.Add(new RecordUpdate(record, record.Status) { Result = result });
                }
                else if (
                    Update(record, type, operation, live, observed) is var update
                    && update.Status != record.Status
                )
                    updates.Add(update);
            }

            foreach (var operation in due.Values)
                updates.Add(Update(Create(type, operation, ++number, live, observed), type, operation, live, observed));
        }

        return updates;
    }

    private static RecordUpdate Update(
        KafkaOperation record,
        OperationType type,
        DueOperation operation,
        KubeObject live,
        ObservedState observed
    )
    {
        var revision = record.Revision with { Description = operation.Description };

        // The writer that has opened a record may not have known its commit.
        if (revision is { Cause: "commit", Commit: null })
            revision = revision with { Commit = type.FindCommit(operation, live, observed) };

        var status = record.StatusFor(revision);
        if (operation.HasStarted)
            status = status with { Phase = OperationPhase.Running };
        return new RecordUpdate(record, operation.State is null ? status : status.WithState(operation.State));
    }

    /// <summary>The name follows from the number, so two workers cannot both create a record for one operation.</summary>
    private static KafkaOperation Create(
        OperationType type,
        DueOperation operation,
        int number,
        KubeObject live,
        ObservedState observed
    )
    {
        var isFromGit =
            operation is { RequestPath: null, AutomaticReason: null } && !UnmanagedResources.IsUnmanaged(live);
        var managers = FieldOwners.ManagersOf(live, operation.RequestPath ?? "spec");
        var manual = isFromGit ? null : string.Join(", ", managers);
        var server = ResourceKinds.ParentOf(live) is { } parent
            ? observed.FindIfObserved(ResourceKinds.ObjectOf(parent)) ?? live
            : live;
        return new KafkaOperation
        {
            ResourceUid = live.Uid,
            Spec = new KafkaOperationSpec
            {
                Type = type.Name,
                Server = server.Status.Text("clusterId") ?? server.Uid,
                Target = operation.Target,
                Description = operation.Description,
                RequestedAt = operation.RequestedAt,
                Feature = operation.Feature,
                Request = string.Create(CultureInfo.InvariantCulture, $"{Planner.Hash([live.Uid])[..8]}-{number}"),
                Resource = $"{ResourceKinds.ResourceOf(live.Key)}",
                Parent = $"{ServerOf(live)}",
                Cause =
                    operation.AutomaticReason is not null ? "automatic"
                    : isFromGit ? "commit"
                    : "kubectl",
                Commit = isFromGit ? type.FindCommit(operation, live, observed) : null,
                RequestedBy = operation.AutomaticReason ?? manual,
            },
        };
    }

    private static int NumberOf(KafkaOperation record) =>
        int.TryParse(record.Spec.Request.Split('-')[^1], CultureInfo.InvariantCulture, out var number) ? number : 0;
}
