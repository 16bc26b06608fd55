using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Implements the write verbs of the API. Each verb computes the new object and its field managers, and triggers
/// garbage collection where needed. Thread-safe.
/// </summary>
internal sealed class WriteVerbs(
    ObjectWriter writer,
    GarbageCollector garbageCollector,
    ServerValues values,
    TimeProvider clock
)
{
    /// <summary>Returns the rejection of the resize of a pod, such as that of a quota, or null to allow it.</summary>
    public Func<KubeObject, KubernetesApiException?> FindResizeDenial { get; set; } = static _ => null;

    public KubeObject Create(KubeObject desired, SimulatedUser user, string manager, bool isDryRun = false)
    {
        var json = desired.ToNode();
        var metadata = json.GetOrAddObject("metadata");
        var name =
            desired.Key.Name.Length > 0 ? desired.Key.Name : metadata.Text("generateName") + values.NextNameSuffix();
        var key = desired.Key with { Name = name };
        var created = writer.Write(key, new WriteRequest(manager, "", user, isDryRun), live =>
        {
            if (live is not null)
                throw ApiErrors.AlreadyExists(key);
            var managers = FieldOwnership.Update(
                null,
                json,
                [],
                NewEntry(manager, FieldManager.Update, "", key.Type),
                new FieldRules(key.Type)
            );
            return new ObjectDraft(json.DeepClone().AsObject(), managers);
        });
        if (!isDryRun)
            garbageCollector.CollectIfOrphan(created);
        return created;
    }

    /// <summary>Performs a read-modify-write update, as controllers and <c>kubectl edit</c> do.</summary>
    public KubeObject Update(ObjectKey key, WriteRequest request, Action<JsonObject> change) =>
        Rewrite(key, request, (live, before) =>
        {
            var after = before.DeepClone().AsObject();
            change(after);
            return new ObjectDraft(after, live.Managers);
        });

    /// <summary>Performs the update of a built-in controller, unless the object was deleted concurrently.</summary>
    public void UpdateAsController(ObjectKey key, string manager, string subresource, Action<JsonObject> change) =>
        ConcurrentDeletion.Ignore(() =>
            Update(key, new WriteRequest(manager, subresource, SimulatedUser.Controllers), change)
        );

    /// <summary>Performs the PUT or PATCH of a client, which can set preconditions and the managed fields.</summary>
    /// <param name="edit">Takes a copy of the whole live object, and returns the requested object.</param>
    public KubeObject Replace(ObjectKey key, WriteRequest request, Func<JsonObject, JsonObject> edit) =>
        Rewrite(key, request, (live, before) =>
        {
            var json = edit(live.Object.ToNode());
            var requested = KubeObject.Of(key.Type, json);
            ApplyConfigs.CheckPreconditions(requested, live.Object);
            var managers = live.Managers;
            if (json.GetOrAddObject("metadata")["managedFields"] is JsonArray { Count: > 0 } entries)
                managers = [.. entries.OfType<JsonObject>().Select(entry => ManagedFieldsEntry.Read(entry))];

            var after = ObjectDraft.Copy(requested);
            ApplyConfigs.RestoreSystemFields(before, after);
            return new ObjectDraft(after, managers);
        });

    public KubeObject Apply(KubeObject desired, ApplyOptions options, SimulatedUser user)
    {
        var key = desired.Key;
        if (key.Namespace.Length == 0 && !KindTraits.IsClusterScoped(key.Type))
            throw ApiErrors.BadRequest("an empty namespace may not be set during creation");
        var request = new WriteRequest(options.FieldManager, options.IsResize ? "resize" : "", user, options.DryRun);
        if (options.IsResize && FindResizeDenial(desired) is { } denial)
            throw denial;
        if (options.IsMergePatch)
            return Merge(desired, request);
        var traits = KindTraits.Of(key.Type);
        var config = ApplyConfigs.ForMainResource(desired, traits);
        var applied = writer.Write(key, request, live =>
        {
            ApplyConfigs.CheckPreconditions(desired, live?.Object);
            return ApplyConfig(live, config, options, "", traits);
        });
        if (!options.DryRun)
            garbageCollector.CollectIfOrphan(applied);
        return applied;
    }

    public KubeObject ApplyStatus(KubeObject desired, ApplyOptions options)
    {
        var traits = KindTraits.Of(desired.Key.Type);
        if (!traits.HasStatus)
            throw ApiErrors.NotFound(desired.Key);
        var config = ApplyConfigs.ForStatus(desired);
        var request = new WriteRequest(options.FieldManager, "status", SimulatedUser.Operator, options.DryRun);
        return writer.Write(desired.Key, request, live =>
        {
            ApplyConfigs.CheckPreconditions(desired, (live ?? throw ApiErrors.NotFound(desired.Key)).Object);
            return ApplyConfig(live, config, options, "status", traits);
        });
    }

    /// <inheritdoc cref="ObjectWriter.Delete"/>
    public bool Delete(ObjectKey key, string? uid, SimulatedUser user, bool orphanDependents = false) =>
        Delete(key, uid, new WriteRequest("", "", user), orphanDependents);

    /// <inheritdoc cref="ObjectWriter.Delete"/>
    public bool Delete(ObjectKey key, string? uid, WriteRequest request, bool orphanDependents)
    {
        var isDeleted = writer.Delete(key, uid, request, orphanDependents);
        garbageCollector.ScheduleCollection();
        return isDeleted;
    }

    /// <summary>Stores another version of an object, and gives the changed fields to the writer.</summary>
    /// <param name="edit">Takes the live object and its <see cref="ObjectDraft.Copy"/>.</param>
    private KubeObject Rewrite(ObjectKey key, WriteRequest request, Func<StoredObject, JsonObject, ObjectDraft> edit)
    {
        var traits = KindTraits.Of(key.Type);
        var written = writer.Write(key, request, stored =>
        {
            var live = stored ?? throw ApiErrors.NotFound(key);
            var before = ObjectDraft.Copy(live.Object);
            var (after, managers) = edit(live, before);
            ApplyConfigs.RestoreIgnoredFields(before, after, request.Subresource, traits);
            if (JsonNode.DeepEquals(before, after))
                return new ObjectDraft(after, managers);

            // As in Kubernetes 1.34, a write to the scale subresource is tracked only if the field has an owner.
            if (request.Subresource == "scale")
            {
                var changed = FieldComparison.Between(before, after, traits.Fields).Written;
                if (managers.All(owner => owner.Fields.Intersect(changed).IsEmpty))
                    return new ObjectDraft(after, managers);
            }

            var entry = NewEntry(request.Manager, FieldManager.Update, request.Subresource, key.Type);
            return new ObjectDraft(after, FieldOwnership.Update(before, after, managers, entry, traits.Fields));
        });
        garbageCollector.ScheduleCollection();
        return written;
    }

    /// <summary>Reports a missing object as the client does. The API server stores no empty map in the metadata.</summary>
    private KubeObject Merge(KubeObject patch, WriteRequest request)
    {
        try
        {
            return Replace(patch.Key, request, live =>
            {
                JsonMergePatch.Apply(live, patch.ToNode());
                var metadata = live.GetOrAddObject("metadata");
                foreach (var map in metadata.Where(field => field.Value is JsonObject { Count: 0 }).ToList())
                    metadata.Remove(map.Key);
                return live;
            });
        }
        catch (KubernetesApiException missing) when (missing.Status == HttpStatusCode.NotFound)
        {
            throw ApiErrors.Conflict(patch.Key, "the object was deleted");
        }
    }

    private ObjectDraft ApplyConfig(
        StoredObject? live,
        JsonObject config,
        ApplyOptions options,
        string subresource,
        KindTraits traits
    )
    {
        var entry = NewEntry(options.FieldManager, FieldManager.Apply, subresource, traits.Type);
        var before = live is null ? null : ObjectDraft.Copy(live.Object);
        var (json, managers) = FieldOwnership.Apply(
            before,
            live?.Managers ?? [],
            config,
            entry,
            options.Force,
            traits.Fields
        );
        return new ObjectDraft(json, managers);
    }

    private ManagedFieldsEntry NewEntry(string manager, string operation, string subresource, ResourceType type) =>
        new(new FieldManager(manager, operation, subresource), type.ApiVersion, clock.GetUtcNow(), new FieldSet());
}
