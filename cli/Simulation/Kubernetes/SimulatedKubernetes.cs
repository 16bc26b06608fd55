using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using static GitOpsKafka.Cli.Simulation.SimulatedCalls;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// An in-memory Kubernetes API server for namespaced objects of any type. It supports resource versions, watches,
/// server-side apply with managed fields, defaulting, the status and scale subresources, admission, finalizers and
/// garbage collection. By default, every namespace exists. Calls complete synchronously. Thread-safe.
/// </summary>
public sealed class SimulatedKubernetes : IKubernetesApi
{
    private readonly ServerValues _values;
    private readonly ObjectWatches _watches;

    /// <param name="random">The source of UIDs and name suffixes.</param>
    public SimulatedKubernetes(TimeProvider clock, Random random, SimulatedKubernetesOptions? options = null)
    {
        options ??= new SimulatedKubernetesOptions();
        _values = new ServerValues(random);
        Writer = new ObjectWriter(Store, _values, clock);
        Verbs = new WriteVerbs(
            Writer,
            new GarbageCollector(Store, Writer, clock, options.GarbageCollectionDelay),
            _values,
            clock
        );
        _watches = new ObjectWatches(Store, clock, options.BookmarkInterval);
    }

    internal ObjectStore Store { get; } = new();

    internal ObjectWriter Writer { get; }

    internal WriteVerbs Verbs { get; }

    /// <summary>
    /// Registers the validating webhook for writes to GitOpsKafka kinds, with <c>failurePolicy: Fail</c>. The function
    /// takes an AdmissionReview v1 with a request and returns one with a response. Null unregisters the webhook.
    /// </summary>
    public void UseAdmission(Func<ReadOnlyMemory<byte>, byte[]>? webhook) =>
        Writer.Webhook = webhook is null ? null : new WebhookAdmission(webhook, _values);

    /// <summary>Registers a mutating webhook, which precedes the validating webhook for a new resource.</summary>
    public void UseDefaulting(Func<ReadOnlyMemory<byte>, byte[]> webhook) =>
        Writer.DefaultingWebhook = new WebhookAdmission(webhook, _values);

    public Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    ) =>
        Execute(
            () =>
            {
                var selector = LabelSelector.Parse(labelSelector);
                var (items, version) = Store.List(type, @namespace);
                return new ObjectList(
                    items.RemoveAll(item => !selector.Matches(item)),
                    version.ToString(CultureInfo.InvariantCulture)
                );
            },
            cancellationToken
        );

    public IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        CancellationToken cancellationToken
    ) =>
        _watches.Watch(
            new WatchScope(type, @namespace, LabelSelector.Parse(labelSelector)),
            resourceVersion,
            cancellationToken
        );

    public Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        Execute(() => Store.Find(key)?.Object, cancellationToken);

    public Task<KubeObject> ApplyAsync(KubeObject desired, ApplyOptions options, CancellationToken cancellationToken) =>
        Execute(() => Verbs.Apply(desired, options, SimulatedUser.Operator), cancellationToken);

    /// <summary>
    /// Performs a server-side apply as another user, such as a person who runs <c>kubectl apply --server-side</c>.
    /// </summary>
    public Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        SimulatedUser user,
        CancellationToken cancellationToken
    ) => Execute(() => Verbs.Apply(desired, options, user), cancellationToken);

    public Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => Execute(() => Verbs.ApplyStatus(desired, options), cancellationToken);

    public Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken) =>
        DeleteAsync(key, uid, SimulatedUser.Operator, cancellationToken);

    public Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken) =>
        Execute(() => Verbs.Delete(key, uid, SimulatedUser.Operator, orphanDependents: true), cancellationToken);

    public Task<bool> RemoveFinalizerAsync(KubeObject live, string finalizer, CancellationToken cancellationToken) =>
        Execute(
            () =>
            {
                if (Store.Find(live.Key) is not { } stored)
                    return false;
                if (stored.Object.Uid != live.Uid)
                    throw ApiErrors.ImmutableUid(live.Key, live.Uid);
                Verbs.Update(live.Key, new WriteRequest(MetadataKeys.FieldManager, "", SimulatedUser.Operator), json =>
                    json["metadata"]!["finalizers"] = live.FinalizersWithout(finalizer)
                );
                return true;
            },
            cancellationToken
        );

    public Task<bool> SetMetadataAsync(
        KubeObject live,
        string field,
        JsonArray items,
        CancellationToken cancellationToken
    ) =>
        Execute(
            () =>
            {
                if (Store.Find(live.Key) is null)
                    return false;
                var request = new WriteRequest(MetadataKeys.FieldManager, "", SimulatedUser.Operator);
                if (field != "managedFields")
                {
                    var metadata = new JsonObject
                    {
                        ["resourceVersion"] = live.ResourceVersion,
                        [field] = items.Count == 0 ? null : items.DeepClone(),
                    };
                    var patch = new JsonObject { ["metadata"] = metadata };
                    Verbs.Update(live.Key, request, json => JsonMergePatch.Apply(json, patch));
                    return true;
                }

                Writer.Write(live.Key, request, stored =>
                    stored is { Object: var current } && current.ResourceVersion == live.ResourceVersion
                        ? new ObjectDraft(
                            ObjectDraft.Copy(current),
                            [.. items.Select(entry => ManagedFieldsEntry.Read(entry!.AsObject()))]
                        )
                        : throw ApiErrors.Modified(live.Key)
                );
                return true;
            },
            cancellationToken
        );

    /// <summary>Deletes an object as another user.</summary>
    public Task<bool> DeleteAsync(
        ObjectKey key,
        string? uid,
        SimulatedUser user,
        CancellationToken cancellationToken
    ) => Execute(() => Verbs.Delete(key, uid, user), cancellationToken);

    public Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        Execute(() => Verbs.Create(desired, SimulatedUser.Operator, MetadataKeys.FieldManager), cancellationToken);

    /// <summary>Makes a manual change, as <c>kubectl patch --type=merge</c> or <c>kubectl edit</c> does.</summary>
    /// <param name="patch">An RFC 7386 merge patch, in which null removes a field. The status is not changed.</param>
    /// <param name="manager">The field manager, such as <c>kubectl-edit</c>.</param>
    /// <exception cref="KubernetesApiException">The object does not exist, or the write was rejected.</exception>
    public Task<KubeObject> PatchAsync(
        ObjectKey key,
        JsonObject patch,
        string manager,
        CancellationToken cancellationToken
    ) =>
        Execute(
            () =>
                Verbs.Update(key, new WriteRequest(manager, "", SimulatedUser.Person), json =>
                    JsonMergePatch.Apply(json, patch)
                ),
            cancellationToken
        );
}
