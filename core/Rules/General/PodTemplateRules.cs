using k8s.Models;

namespace GitOpsKafka.Core.Rules.General;

/// <summary>GEN-130, GEN-131 and GEN-133: the Kubernetes types and pod settings in pod templates.</summary>
internal static class PodTemplateRules
{
    /// <summary>The service accounts of the installation. They can read the Secrets of all namespaces.</summary>
    private static readonly string[] OperatorServiceAccounts =
    [
        "gitopskafka-worker",
        "gitopskafka-reconciler",
        "gitopskafka-webhook",
    ];

    private static readonly string[] RequiredSpreadFields = ["maxSkew", "topologyKey", "whenUnsatisfiable"];

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<Resource>(
                "GEN-130",
                Severity.Warn,
                "Kubernetes types in a pod template have only known fields",
                "The API server rejects a misspelled field. "
                    + "This is a warning because newer Kubernetes versions add fields.",
                (resource, _) => PodGroup.CheckTemplates(resource, CheckKubernetesTypes)
            )
            .For(PodGroup.Kinds),
        Rule.State<Resource>(
                "GEN-131",
                Severity.Deny,
                "The service account, user and topology spread constraints of a pod template are usable",
                "Otherwise the pods cannot start, or they run with the permissions of GitOpsKafka itself.",
                (resource, _) => PodGroup.CheckTemplates(resource, CheckPodSettings)
            )
            .For(PodGroup.Kinds),
        Rule.State<Resource>(
                "GEN-133",
                Severity.Deny,
                "Labels, annotations, tolerations and environment variables are valid in a pod",
                "The API server would reject the pods, so a pod that is deleted for a restart would not return.",
                (resource, _) => PodGroup.CheckTemplates(resource, PodFieldCheck.Check)
            )
            .For(PodGroup.Kinds),
    ];

    private static IEnumerable<Finding> CheckKubernetesTypes(FieldPath path, PodTemplate template) =>
        [
            .. Check<V1Affinity>(path.Field("affinity"), template.Affinity),
            .. Check<V1PodSecurityContext>(path.Field("securityContext"), template.SecurityContext),
            .. Check<V1SecurityContext>(path.Field("containerSecurityContext"), template.ContainerSecurityContext),
            .. CheckEach<V1TopologySpreadConstraint>(
                path.Field("topologySpreadConstraints"),
                template.TopologySpreadConstraints
            ),
            .. CheckEach<V1Container>(path.Field("sidecars"), template.Sidecars),
            .. CheckEach<V1Volume>(path.Field("extraVolumes"), template.ExtraVolumes),
            .. CheckEach<V1VolumeMount>(path.Field("extraVolumeMounts"), template.ExtraVolumeMounts),
            .. Finding.InEach(path.Field("extraEnv"), template.ExtraEnv, (item, variable) =>
                Check<V1EnvVarSource>(item.Field("valueFrom"), variable.ValueFrom)
            ),
        ];

    private static IEnumerable<Finding> Check<TModel>(FieldPath path, FreeFormObject? value) =>
        value is null ? [] : KubernetesTypeCheck.Check(path, value.Json, typeof(TModel));

    private static IEnumerable<Finding> CheckEach<TModel>(FieldPath path, IReadOnlyList<FreeFormObject>? values) =>
        Finding.InEach(path, values, Check<TModel>);

    private static IEnumerable<Finding> CheckPodSettings(FieldPath path, PodTemplate template) =>
        [
            .. CheckServiceAccount(path, template),
            .. CheckRootUser(path, template),
            .. CheckSpreadConstraints(
                path.Field("topologySpreadConstraints"),
                template.TopologySpreadConstraints ?? []
            ),
        ];

    private static IEnumerable<Finding> CheckServiceAccount(FieldPath path, PodTemplate template)
    {
        if (template.ServiceAccountName is { } name && OperatorServiceAccounts.Contains(name, StringComparer.Ordinal))
        {
            yield return Finding.Forbidden(
                path.Field("serviceAccountName"),
                $"{Print.Value(name)} is a service account of GitOpsKafka; create a separate one for the pods"
            );
        }
    }

    /// <summary>The kubelet does not start a container with user 0 while runAsNonRoot, our default, is true.</summary>
    private static IEnumerable<Finding> CheckRootUser(FieldPath path, PodTemplate template)
    {
        var containerUser = Field(template.ContainerSecurityContext, "runAsUser");
        var user = containerUser ?? Field(template.SecurityContext, "runAsUser");
        var nonRoot = Field(template.ContainerSecurityContext, "runAsNonRoot")
            ?? Field(template.SecurityContext, "runAsNonRoot");
        if (user?.GetRawText() == "0" && nonRoot?.ValueKind != JsonValueKind.False)
        {
            var context = path.Field(containerUser is null ? "securityContext" : "containerSecurityContext");
            yield return Finding.Invalid(
                context.Field("runAsUser"),
                0,
                "the pods must not run as root; use another ID or set runAsNonRoot: false"
            );
        }
    }

    private static IEnumerable<Finding> CheckSpreadConstraints(
        FieldPath path,
        IReadOnlyList<FreeFormObject> constraints
    )
    {
        var seen = new HashSet<(string, string?)>();
        foreach (var (itemPath, constraint) in path.Items(constraints))
        {
            foreach (var field in RequiredSpreadFields.Where(field => Field(constraint, field) is null))
                yield return Finding.Required(itemPath.Field(field));
            if (
                constraint.GetString("topologyKey") is { } key
                && !seen.Add((key, constraint.GetString("whenUnsatisfiable")))
            )
                yield return Finding.Duplicate(itemPath.Field("topologyKey"), Print.Value(key));
        }
    }

    private static JsonElement? Field(FreeFormObject? owner, string name) =>
        owner?.Json.At(name) is { ValueKind: not JsonValueKind.Null } value ? value : null;
}
