using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Topics.Templates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Topics;

/// <summary>A manifest that a form has generated, with the result of its validation. Immutable.</summary>
/// <param name="Targets">The choices of the form. See <see cref="DraftRequest.TargetOf"/>.</param>
/// <param name="Yaml">Null until the form is complete.</param>
public sealed record DraftView(ImmutableArray<string> Targets, string? Yaml)
{
    /// <summary>The existing user to whose <c>spec.acls</c> the text must be added; null for a new manifest.</summary>
    public ResourceKey? AddsTo { get; init; }

    public ImmutableArray<string> Errors { get; init; } = [];

    /// <summary>The warnings of the rules, and the values that were chosen for the author.</summary>
    public ImmutableArray<string> Notes { get; init; } = [];

    /// <summary>The editor of the Git host; null if the repository or the kind of host is unknown.</summary>
    public string? EditorUrl { get; init; }
}

/// <summary>The fields that both forms have. Immutable.</summary>
/// <param name="Target">
/// One of <see cref="DraftView.Targets"/>. A namespace or null selects a target only if exactly one matches.
/// </param>
public sealed record DraftRequest(string? Target, IReadOnlyDictionary<string, string> Labels)
{
    /// <summary>
    /// Returns <c>NAMESPACE on CLUSTER-NAMESPACE/CLUSTER</c>. An external cluster also has its kind, because a managed
    /// cluster can have the same name.
    /// </summary>
    public static string TargetOf(string @namespace, ResourceKey cluster) =>
        cluster.Kind == KafkaCluster.KindName
            ? $"{@namespace} on {cluster.Namespace}/{cluster.Name}"
            : $"{@namespace} on {cluster}";
}

/// <summary>
/// Generates manifests for the forms of the console, and validates them as the webhook would. It writes nothing.
/// Thread-safe.
/// </summary>
public sealed class DraftQuery(LiveResources resources, TimeProvider time)
{
    /// <param name="topic">Null until the form has a name.</param>
    public DraftView Topic(Viewer viewer, DraftRequest request, TopicTemplate? topic)
    {
        var (view, target) = Choose(viewer, KafkaTopic.KindName, request);
        return target is null || topic is null ? view : Describe(viewer, view, target, topic.ToManifest(target));
    }

    /// <param name="user">Null until the form has a name.</param>
    public DraftView Access(Viewer viewer, DraftRequest request, string? user, AccessTemplate access)
    {
        var (view, target) = Choose(viewer, KafkaUser.KindName, request);
        if (target is null || user is null)
            return view;
        if (access.FindProblem() is { } problem)
            return view with { Errors = [problem] };

        var existing = resources
            .List(viewer, KafkaUser.KindName)
            .FirstOrDefault(entry =>
                entry.Key.Namespace == target.Namespace
                && entry.Parent == target.ClusterKey
                && (entry.Resource as KafkaUser)?.UserName == user
            );
        if (existing?.Resource is not KafkaUser live)
            return Describe(viewer, view, target, new UserTemplate(user) { Access = access }.ToManifest(target));

        var draft = access.ToAcls(live, target.Cluster);
        if (draft.Json.Count == 0)
            return view with { AddsTo = existing.Key, Notes = ["the user already has this access"] };

        var added = draft.Json.Deserialize<Acl[]>(ResourceJson.Options)!;
        var updated = live with { Spec = live.Spec with { Acls = [.. live.Spec.Acls, .. added] } };
        return Validate(viewer, view, target, live, updated, draft.Notes) with
        {
            Yaml = YamlText.Write(JsonSerializer.SerializeToElement(draft.Json)),
            AddsTo = existing.Key,
            EditorUrl = ManifestOrigin.Of(existing.Live)?.EditUrl(),
        };
    }

    /// <summary>In the cluster's own namespace, a message can name the resources of any tenant.</summary>
    private (DraftView View, DraftTarget? Target) Choose(Viewer viewer, string kind, DraftRequest request)
    {
        var targets = (
            from scope in resources.ScopesOf(viewer)
            let key = scope.Cluster.Key
            let tenants = ClusterScope.TenantsOf(scope.Cluster).SelectMany(tenant => tenant.Namespaces)
            from name in scope.IsWhole ? tenants.Prepend(key.Namespace) : tenants
            where viewer.CanRead(kind, name)
            select (
                Text: DraftRequest.TargetOf(name, key),
                Target: new DraftTarget(name, key, scope.Cluster.Resource) { Labels = request.Labels }
            )
        )
            .DistinctBy(entry => entry.Text, StringComparer.Ordinal)
            .ToList();
        var matching = targets.FindAll(entry =>
            request.Target is null || entry.Text == request.Target || entry.Target.Namespace == request.Target
        );
        var view = new DraftView([.. targets.Select(entry => entry.Text)], null);
        if (matching is [var only])
            return (view, only.Target);
        if (matching.Count == 0 && request.Target is not null)
            return (
                view with
                {
                    Errors = ["target: you cannot use this namespace or cluster; choose another one"],
                },
                null
            );
        return (view with { Notes = ["choose the namespace and the cluster, because you can use several"] }, null);
    }

    private DraftView Describe(Viewer viewer, DraftView view, DraftTarget target, Draft<JsonObject> draft)
    {
        var yaml = YamlText.Write(JsonSerializer.SerializeToElement(draft.Json));
        var file = ManifestParser.Parse("manifest", Encoding.UTF8.GetBytes(yaml), ManifestLimits.Default);
        if (file.Resources is not [var desired])
            return view with
            {
                Yaml = yaml,
                Errors = [.. file.Errors.Select(error => $"{error.Path}: {error.Message}")],
            };

        // The folder of a resource of the same kind is the best guess for the new file.
        var sibling = new[] { desired.Key.Kind, KafkaTopic.KindName, KafkaUser.KindName }
            .SelectMany(kind => resources.List(viewer, kind))
            .Where(entry => entry.Key.Namespace == target.Namespace)
            .Select(entry => ManifestOrigin.Of(entry.Live))
            .FirstOrDefault(origin => origin is not null);
        var result = Validate(viewer, view, target, old: null, desired.Value, draft.Notes) with { Yaml = yaml };
        if (resources.Find(viewer, desired.Key) is not null)
            result = result with { Errors = result.Errors.Insert(0, $"{desired.Key} already exists") };
        return result.Errors.IsEmpty
            ? result with
            {
                EditorUrl = sibling?.NewFileUrl($"{desired.Key.Name}.yaml", yaml),
            }
            : result;
    }

    private DraftView Validate(
        Viewer viewer,
        DraftView view,
        DraftTarget target,
        Resource? old,
        Resource resource,
        ImmutableArray<string> notes
    )
    {
        if (resource is KafkaUser user)
        {
            var topics = resources.List(viewer, KafkaTopic.KindName).Select(entry => entry.Resource);
            notes = notes.AddRange(UndeclaredTopics.Describe(old as KafkaUser, user, topics.OfType<KafkaTopic>()));
        }

        IRelatedResources related;
        if (resources.Observe(target.Namespace, [.. ResourceKinds.All.Select(kind => kind.Type)]) is { } observed)
            related = new LiveRelatedResources(observed);
        else
        {
            related = new RelatedResourceSet(target.Cluster is null ? [] : [target.Cluster], isComplete: false);
            notes = notes.Add("the console does not see all resources, so names, budgets and backups were not checked");
        }

        var result = RuleSet.Validate(new RuleInput(old, resource, related) { Time = time.GetUtcNow() });
        return view with
        {
            Errors = [.. result.Denials.Select(violation => violation.ToString())],
            Notes = [.. notes, .. result.Warnings.Select(violation => violation.ToString())],
        };
    }
}
