using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Planning.FollowUps;

/// <summary>Lists the <see cref="FollowUp"/>s of a preview. Each kind adds its own. Not thread-safe.</summary>
public sealed class FollowUpPlanning(Plan plan, Revision revision, ObservedState observed)
{
    private readonly ILookup<ResourceKey, Change> _changes = plan
        .Changes.Where(Proceeds)
        .ToLookup(change => change.Key);

    private readonly ILookup<ResourceKey, OutstandingWork> _outstanding = plan.Outstanding.ToLookup(work => work.Key);

    private readonly ILookup<ResourceKey, Change> _blocked = plan
        .Changes.Where(change => !Proceeds(change))
        .ToLookup(change => change.Key);

    private ILookup<ResourceKey, ResourceKey>? _byServer;
    private HashSet<(string Kind, ResourceKey Server)>? _deletions;

    internal ObservedState Observed => observed;

    /// <summary>The resources that have a change or outstanding work.</summary>
    internal IEnumerable<ResourceKey> Active =>
        _changes.Select(same => same.Key).Union(_outstanding.Select(same => same.Key));

    /// <summary>The resources whose manifest has returned before the end of their deletion delay.</summary>
    public IEnumerable<ResourceKey> CanceledDeletions =>
        from block in plan.ResolvedBlocks
        where revision.Resources.ContainsKey(block.Key) && DeletionDelays.HasStarted(FindLive(block.Key)!)
        select block.Key;

    /// <summary>Returns the follow-ups in the order in which the kinds are applied.</summary>
    public IEnumerable<FollowUp> List() =>
        CanceledDeletions
            .Select(key => new FollowUp(key, FollowUpAction.Update, "cancel its delayed deletion")
            {
                Objects = [ResourceKinds.ObjectOf(key)],
            })
            .Concat(
                from key in revision.Resources.Keys.Union(Active).Union(_blocked.Select(same => same.Key))
                orderby ResourceKinds.Rank(key.Kind), key
                let desired = revision.Resources.GetValueOrDefault(key)
                let resource = FindResource(key)
                where resource is not null
                let context = new FollowUpContext(resource, FindManifest(key)!, this)
                from followUp in ListGeneral(context, desired).Concat(ListOwn(context))
                where !followUp.Objects.IsEmpty || followUp.Action >= FollowUpAction.Generate
                select followUp
            )
            .Concat(
                from live in observed.Objects.GetValueOrDefault(ResourceType.KafkaOperations, []).Values
                orderby live.Key
                let record = KafkaOperation.Read(live)
                where record is { IsFinished: false } && ChangeOf(record.Parent)?.Operation == ChangeOperation.Create
                from followUp in OperationType.Of(record)?.ListFollowUps(record) ?? []
                select followUp
            );

    internal Change? ChangeOf(ResourceKey key) => _changes[key].FirstOrDefault();

    internal bool HasWork(ResourceKey key) => _changes.Contains(key) || _outstanding.Contains(key);

    /// <summary>Returns the resources of a server that have a change or outstanding work, including the server's own.</summary>
    internal IEnumerable<ResourceKey> ActiveIn(ResourceKey server) =>
        (_byServer ??= Active.ToLookup(key => FindManifest(key) is { } manifest ? Dependencies.Of(manifest) : key))[
            server
        ];

    /// <summary>Returns whether the plan deletes a resource of a kind from a server.</summary>
    internal bool Deletes(string kind, ResourceKey server) =>
        (
            _deletions ??= [
                .. from change in plan.Changes
                where change.Operation == ChangeOperation.Delete && Proceeds(change)
                select (change.Key.Kind, Dependencies.Of(FindLive(change.Key)!)),
            ]
        ).Contains((kind, server));

    internal Change? BlockedChangeOf(ResourceKey key) => _blocked[key].FirstOrDefault();

    internal Resource? FindResource(ResourceKey key) =>
        revision.Resources.GetValueOrDefault(key)?.Value ?? new LiveRelatedResources(observed).Find(key);

    internal IEnumerable<Effect> EffectsOf(ResourceKey key) =>
        _changes[key].SelectMany(change => change.Effects).Concat(_outstanding[key].SelectMany(work => work.Effects));

    /// <returns>The desired manifest, or else the live resource.</returns>
    internal KubeObject? FindManifest(ResourceKey key) =>
        revision.Resources.GetValueOrDefault(key)?.Manifest ?? FindLive(key);

    internal IEnumerable<ResourceKey> InputsOf(KubeObject manifest) =>
        ResourceKinds
            .Get(manifest.Key.Type.Kind)
            .TargetsOf(manifest.Key.Namespace, manifest.Json)
            .SelectMany(input => FindManifest(input) is { } next ? InputsOf(next).Prepend(input) : [input]);

    private static bool Proceeds(Change change) =>
        change.Blocked is null || change.IsScheduled || OrderingBlocks.Contain(change.Blocked);

    /// <summary>The paths of a preview start at the folder that it was given, which need not be the root of the repository.</summary>
    private static bool HasMoved(DesiredResource desired, KubeObject live) =>
        ManifestOrigin.Of(live)?.Path is { } recorded
        && desired.Location.LastIndexOf(':') is > 0 and var colon
        && desired.Location[..colon] is var file
        && !$"/{file}".EndsWith($"/{recorded}", StringComparison.Ordinal)
        && !$"/{recorded}".EndsWith($"/{file}", StringComparison.Ordinal);

    private KubeObject? FindLive(ResourceKey key) => observed.FindIfObserved(ResourceKinds.ObjectOf(key));

    private IEnumerable<FollowUp> ListOwn(FollowUpContext context) =>
        IsOnlyObserved(context) ? [] : ResourceKinds.Of(context.Resource).ListFollowUps(context);

    private bool IsOnlyObserved(FollowUpContext context) =>
        ServerPolicy.Of(FindResource(Dependencies.Of(context.Manifest))).IsReadOnly;

    private IEnumerable<FollowUp> ListGeneral(FollowUpContext context, DesiredResource? desired)
    {
        var kind = ResourceKinds.Of(context.Resource);
        if (context.IsDeleted)
        {
            var children = kind.GeneratedTypes.SelectMany(context.OwnedObjects);
            yield return context.Create(FollowUpAction.Delete, "delete its generated objects", children);
            if (kind.Category == KindCategory.ServerObject && context.Live is { IsTerminating: false } live)
                yield return context.Create(FollowUpAction.Update, "mark it until its server has answered", live.Key);
        }
        else if (context.IsApplied)
        {
            var missing = context.Inputs.FirstOrDefault(input =>
                FindLive(input) is not { } live || !live.IsConditionTrue("Ready")
            );
            if (kind is IWorkloadKind && missing is not null)
                yield return context.Create(FollowUpAction.Generate, $"generate its objects when {missing} is ready");
            if (!kind.IsServerObserved(context.Manifest, observed) && !IsOnlyObserved(context))
            {
                var server = Dependencies.Of(context.Manifest);
                yield return context.Create(FollowUpAction.Reconcile, $"apply it in {server}, which was not queried");
            }
        }
        else if (BlockedChangeOf(context.Resource.Key) is { NeededApproval: { } needed } waiting)
        {
            // The reconciler lets a worker decide these cases, which a preview shows as blocked.
            var own = context.Manifest.Key;
            if (waiting.Desired is not null && kind.FindExemption(needed.Result) is not null)
                yield return context.Create(FollowUpAction.Write, "store the resource, which reports the wait", own);
            else if (waiting.Desired is null && context.Inputs.Take(1).Any(parent => FindManifest(parent) is null))
                yield return context.Create(
                    FollowUpAction.Delete,
                    "delete only the resource, if it has no server",
                    own
                );
        }
        else if (desired is not null && context.Live is { } live && HasMoved(desired, live))
            yield return context.Create(FollowUpAction.Update, "record its new file", live.Key);
    }
}
