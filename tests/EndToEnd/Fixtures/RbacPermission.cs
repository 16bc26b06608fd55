using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>One RBAC permission of a service account. Immutable.</summary>
/// <param name="Account">The name of the service account.</param>
/// <param name="Resource">
/// The resource, such as <c>kafkaclusters.gitopskafka.io/status</c>, or <c>pods</c> in the core group.
/// </param>
internal sealed record RbacPermission(string Account, string Verb, string Resource)
{
    /// <summary>The permissions that an installation with an external Kafka does not use.</summary>
    public static IReadOnlyList<RbacPermission> ForEventCluster { get; } =
    [new("gitopskafka-reconciler", "get", "configmaps"), new("gitopskafka-reconciler", "patch", "configmaps")];

    /// <summary>
    /// The permissions to explain a missing pod, to change the owner of a Secret, to handle a rejected status, and to
    /// recognize an administrator.
    /// </summary>
    public static IReadOnlyList<RbacPermission> ForRareCases { get; } =
    [
        new("gitopskafka-worker", "list", "events"),
        new("gitopskafka-worker", "delete", "secrets"),
        new("gitopskafka-reconciler", "get", "gitsources.gitopskafka.io"),
        new("gitopskafka-reconciler", "create", "events"),
        new("gitopskafka-webhook", "create", "localsubjectaccessreviews.authorization.k8s.io"),
    ];

    /// <summary>The permissions for the pods and PVCs after a retired broker, and for the replacement of a node.</summary>
    public static IReadOnlyList<RbacPermission> ForChecksAndRepairs { get; } =
    [
        new("gitopskafka-worker", "create", "persistentvolumeclaims"),
        new("gitopskafka-worker", "create", "pods"),
        new("gitopskafka-worker", "list", "nodes"),
        new("gitopskafka-worker", "get", "persistentvolumes"),
        new("gitopskafka-worker", "patch", "persistentvolumes"),
    ];

    /// <summary>Returns all permissions that the role bindings grant to service accounts.</summary>
    /// <param name="yaml">The output of <c>kubectl kustomize</c>.</param>
    public static IReadOnlySet<RbacPermission> GrantedBy(string yaml)
    {
        var objects = yaml.Split("\n---\n")
            .Where(IsRbacObject)
            .SelectMany(text => KubernetesYaml.LoadAllFromString(text))
            .ToList();
        var rules = objects
            .OfType<V1ClusterRole>()
            .Select(role => (Key: (role.Kind, role.Name()), role.Rules))
            .Concat(objects.OfType<V1Role>().Select(role => (Key: (role.Kind, role.Name()), role.Rules)))
            .ToDictionary(role => role.Key, role => role.Rules);
        var bindings = objects
            .OfType<V1ClusterRoleBinding>()
            .Select(binding => (binding.RoleRef, binding.Subjects))
            .Concat(objects.OfType<V1RoleBinding>().Select(binding => (binding.RoleRef, binding.Subjects)));
        return (
            from binding in bindings
            from subject in binding.Subjects
            from rule in rules[(binding.RoleRef.Kind, binding.RoleRef.Name)]
            from @group in rule.ApiGroups
            from resource in rule.Resources
            from verb in rule.Verbs
            select new RbacPermission(
                subject.Name,
                verb,
                FormatResource(resource.Split('/')[0], @group, resource.Split('/').ElementAtOrDefault(1) ?? "")
            )
        ).ToHashSet();
    }

    /// <summary>
    /// Returns the permissions that a request required. For a patch that creates the object, the API server also checks
    /// the create permission. See https://kubernetes.io/docs/reference/using-api/server-side-apply/#api-implementation.
    /// </summary>
    public static IEnumerable<RbacPermission> RequiredBy(ApiServerAuditEntry entry)
    {
        var permission = new RbacPermission(
            entry.User.Split(':')[^1],
            entry.Verb,
            FormatResource(entry.Resource, entry.Group, entry.Subresource)
        );
        return entry is { Verb: "patch", Code: 201 } ? [permission, permission with { Verb = "create" }] : [permission];
    }

    public override string ToString() => $"{Account}: {Verb} {Resource}";

    private static bool IsRbacObject(string yaml) =>
        yaml.Contains("\nkind: ClusterRole", StringComparison.Ordinal)
        || yaml.Contains("\nkind: Role", StringComparison.Ordinal);

    private static string FormatResource(string resource, string group, string subresource) =>
        $"{resource}{(group.Length == 0 ? "" : $".{group}")}{(subresource.Length == 0 ? "" : $"/{subresource}")}";
}
