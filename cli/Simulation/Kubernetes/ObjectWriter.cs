using GitOpsKafka.Cli.Simulation.Kubernetes.Apply;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Runs a write through the stages of the API server: drafting, defaulting, system fields, validation, admission and
/// storage. It holds no lock, and restarts the write if the object changed concurrently. Thread-safe.
/// </summary>
internal sealed class ObjectWriter(ObjectStore store, ServerValues values, TimeProvider clock)
{
    public WebhookAdmission? Webhook { get; set; }

    public WebhookAdmission? DefaultingWebhook { get; set; }

    /// <summary>Whether an object can be created only in a Namespace that exists and is not terminating.</summary>
    public bool RequiresNamespaces { get; set; }

    /// <param name="draft">Builds the object to store from the live object, which is null if it does not exist.</param>
    /// <exception cref="KubernetesApiException">The write was rejected.</exception>
    public KubeObject Write(ObjectKey key, WriteRequest request, Func<StoredObject?, ObjectDraft> draft)
    {
        var traits = KindTraits.Of(key.Type);
        while (true)
        {
            var live = store.Find(key);
            if (live is null && RequiresNamespaces && key.Namespace.Length > 0 && request.Subresource.Length == 0)
                CheckNamespace(key);
            var old = live is null ? null : ObjectDraft.Copy(live.Object);
            var next = DefaultAndValidate(key, live, old, BuildDraft(key, live, draft), traits);
            if (NeedsAdmission(key, request))
                Admit(key, request, live, next, traits);
            if (live is not null && next.IsEquivalentTo(live.Managers, old!))
                return live.Object;
            if (request.IsDryRun)
                return next.ToObject(key.Type, live?.Object.ResourceVersion ?? "");
            if (store.TryCommit(key, live, IsFinalized(next) ? null : next, out var committed))
                return committed;
        }
    }

    /// <param name="orphanDependents">Whether to orphan the dependents instead of deleting them.</param>
    /// <returns>False if the object does not exist.</returns>
    public bool Delete(ObjectKey key, string? uid, WriteRequest request, bool orphanDependents = false)
    {
        while (store.Find(key) is { } live)
        {
            if (uid is not null && uid != live.Object.Uid)
                throw ApiErrors.UidPreconditionFailed(key, uid, live.Object.Uid);
            if (NeedsAdmission(key, request))
                Webhook!.Validate(key, request, live.Object.ToNode(), after: null);
            if (request.IsDryRun)
                return true;
            if (live.Object.IsTerminating || store.TryCommit(key, live, MarkTerminating(live, orphanDependents), out _))
                return true;
        }

        return false;
    }

    /// <summary>Removes the object immediately, as the kubelet does when a pod has stopped.</summary>
    public void Remove(ObjectKey key, string uid)
    {
        while (store.Find(key) is { } live && live.Object.Uid == uid)
        {
            if (store.TryCommit(key, live, draft: null, out _))
                return;
        }
    }

    /// <summary>
    /// Returns the object with a deletion timestamp if finalizers or a running pod delay its deletion, or null if it
    /// can be removed now.
    /// </summary>
    private ObjectDraft? MarkTerminating(StoredObject live, bool orphanDependents)
    {
        var draft = new ObjectDraft(ObjectDraft.Copy(live.Object), live.Managers);
        if (orphanDependents)
            draft.Metadata["finalizers"] = new JsonArray([
                .. (draft.Metadata["finalizers"] as JsonArray ?? []).Select(name => name?.DeepClone()),
                Owners.OrphanFinalizer,
            ]);
        var isRunning = live.Object.Key.Type == ResourceType.Pods && live.Object.At("spec", "nodeName") is not null;
        if (!isRunning && draft.Metadata["finalizers"] is not JsonArray { Count: > 0 })
            return null;
        draft.Metadata["deletionTimestamp"] = Timestamps.Format(clock.GetUtcNow());
        draft.Metadata["deletionGracePeriodSeconds"] = isRunning
            ? draft.Json.GetOrAddObject("spec").Number("terminationGracePeriodSeconds")
            : 0;
        if (live.Object.Generation > 0)
            draft.Metadata["generation"] = live.Object.Generation + 1;
        return draft;
    }

    /// <summary>Source: the NamespaceLifecycle admission plugin.</summary>
    private void CheckNamespace(ObjectKey key)
    {
        var namespaceKey = new ObjectKey(ResourceType.Namespaces, "", key.Namespace);
        if ((store.Find(namespaceKey) ?? throw ApiErrors.NotFound(namespaceKey)).Object.IsTerminating)
            throw ApiErrors.NamespaceTerminating(key);
    }

    private static bool IsFinalized(ObjectDraft draft) =>
        draft.Metadata.ContainsKey("deletionTimestamp")
        && draft.Metadata["finalizers"] is not JsonArray { Count: > 0 }
        && draft.Json.Text("kind") != "Pod";

    private static ObjectDraft BuildDraft(ObjectKey key, StoredObject? live, Func<StoredObject?, ObjectDraft> draft)
    {
        try
        {
            return draft(live);
        }
        catch (FormatException malformed)
        {
            throw ApiErrors.BadRequest(
                $"failed to create typed patch object ({key.Namespace}/{key.Name}; "
                    + $"{key.Type.ApiVersion}, Kind={key.Type.Kind}): {malformed.Message}"
            );
        }
    }

    private ObjectDraft DefaultAndValidate(
        ObjectKey key,
        StoredObject? live,
        JsonObject? old,
        ObjectDraft draft,
        KindTraits traits
    )
    {
        var (json, metadata) = (draft.Json, draft.Metadata);
        (json["apiVersion"], json["kind"]) = (key.Type.ApiVersion, key.Type.Kind);
        (metadata["name"], metadata["namespace"]) = (key.Name, key.Namespace);
        metadata["uid"] = live?.Object.Uid ?? values.NextUid();
        metadata["creationTimestamp"] = live?.Object.At("metadata", "creationTimestamp")?.GetString()
            ?? Timestamps.Format(clock.GetUtcNow());
        if (old is not null && key.Type == ResourceType.Services)
            ServiceDefaults.KeepNodePorts(old, json);
        traits.SetDefaults(json, values);
        if (traits.HasGeneration)
            metadata["generation"] =
                (live?.Object.Generation ?? 0) + (old is not null && HasSameContent(old, json) ? 0 : 1);
        if (key.Type == ResourceType.PersistentVolumeClaims)
            PvcAdmission.Admit(key, old, json, store);
        string[] errors =
        [
            .. ObjectRules.Validate(key, metadata),
            .. ObjectRules.ValidateFinalizers(live?.Object, metadata),
            .. traits.Validate(old, json),
        ];
        return errors.Length == 0 ? draft : throw ApiErrors.Invalid(key, errors);
    }

    /// <summary>
    /// Compares all fields except the metadata and the status. Only these fields affect the generation.
    /// </summary>
    private static bool HasSameContent(JsonObject left, JsonObject right)
    {
        static bool IsContent(KeyValuePair<string, JsonNode?> field) => field.Key is not ("metadata" or "status");
        return left.Count(IsContent) == right.Count(IsContent)
            && left.Where(IsContent)
                .All(field =>
                    right.TryGetPropertyValue(field.Key, out var other) && JsonNode.DeepEquals(field.Value, other)
                );
    }

    private bool NeedsAdmission(ObjectKey key, WriteRequest request) =>
        Webhook is not null && key.Type.Group == ResourceKinds.Group && request.Subresource != "status";

    private void Admit(ObjectKey key, WriteRequest request, StoredObject? live, ObjectDraft next, KindTraits traits)
    {
        if (live is null)
            DefaultingWebhook?.Mutate(key, request, next.Json);
        var before = live?.Object.ToNode();
        var after = next.ToObject(key.Type, live?.Object.ResourceVersion ?? "").ToNode();
        if (request.Subresource == "scale")
            Webhook!.Validate(key, request, ScaleSubresource.Of(before!, traits), ScaleSubresource.Of(after, traits));
        else
            Webhook!.Validate(key, request, before, after);
    }
}
