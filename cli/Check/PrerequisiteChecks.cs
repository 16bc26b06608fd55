using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Install;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Cli.Check;

/// <summary>Checks whether a cluster can run GitOpsKafka, and whether the user can install it.</summary>
internal sealed partial class PrerequisiteChecks(LiveInstallation installation, IKubernetesDiagnostics diagnostics)
{
    private const int MaxListedPermissions = 5;

    private static readonly Version OldestKubernetes = new(1, 34);

    private static readonly string[] InstallVerbs = ["get", "list", "create", "patch"];

    private static readonly string[] DefaultClassAnnotations =
    [
        "storageclass.kubernetes.io/is-default-class",
        "storageclass.beta.kubernetes.io/is-default-class",
    ];

    /// <summary>
    /// Whether missing permissions fail the check. A user who only checks an installation needs fewer.
    /// </summary>
    public bool RequiresPermissions { get; init; } = true;

    /// <summary>Runs the checks. If the API server is unreachable or too old, that is the only result.</summary>
    public async Task<List<CheckResult>> RunAsync(CancellationToken cancellationToken)
    {
        var kubernetes = await CheckResult.RunAsync("kubernetes", name => CheckVersionAsync(name, cancellationToken));
        if (kubernetes.Status == CheckStatus.Failed)
            return [kubernetes];
        return
        [
            kubernetes,
            await CheckResult.RunAsync("permissions", name => CheckPermissionsAsync(name, cancellationToken)),
            await CheckResult.RunAsync("storage-class", name => CheckStorageAsync(name, cancellationToken)),
        ];
    }

    private async Task<CheckResult> CheckVersionAsync(string name, CancellationToken cancellationToken)
    {
        var text = await diagnostics.GetVersionAsync(cancellationToken);
        // The worker continues the stuck rollouts of the resources, but not those of the installation.
        if (StuckRolloutVersionPattern().IsMatch(text))
            return CheckResult.Warning(
                name,
                $"Kubernetes {text} does not update the reconciler or the worker while one of its pods is unready",
                "upgrade to 1.35.4 or later, or delete the unready pod after you change the installation"
            );
        if (!Version.TryParse(MinorVersionPattern().Match(text).Value, out var version))
            return CheckResult.Warning(
                name,
                $"the version {text} is unknown",
                $"check that it is {OldestKubernetes} or later"
            );
        return version >= OldestKubernetes
            ? CheckResult.Passed(name, $"Kubernetes {text} is supported")
            : CheckResult.Failed(name, $"Kubernetes {text} is too old", $"upgrade to {OldestKubernetes} or later");
    }

    private async Task<CheckResult> CheckPermissionsAsync(string name, CancellationToken cancellationToken)
    {
        const string Remedy =
            "use a --context with the role cluster-admin, or have an administrator apply "
            + "the output of 'gitopskafka install --export'";
        var required = InstallTypes
            .All.Append(ResourceKinds.Sources)
            .SelectMany(type => InstallVerbs.Select(verb => (verb, type)));
        var missing = await FindMissingAsync(required, cancellationToken);
        if (missing.Count > 0)
        {
            var message = $"an installation needs the permissions {Print.List(missing, MaxListedPermissions)}";
            return RequiresPermissions
                ? CheckResult.Failed(name, message, Remedy)
                : CheckResult.Warning(name, message, Remedy);
        }

        // Without these verbs, a user can still create roles whose permissions the user already has.
        missing = await FindMissingAsync(
            [("escalate", InstallTypes.ClusterRoles), ("bind", InstallTypes.ClusterRoles)],
            cancellationToken
        );
        return missing.Count == 0
            ? CheckResult.Passed(name, "the current user can install GitOpsKafka")
            : CheckResult.Warning(
                name,
                $"an installation may need the permissions {string.Join(", ", missing)}",
                Remedy
            );
    }

    private async Task<List<string>> FindMissingAsync(
        IEnumerable<(string Verb, ResourceType Type)> permissions,
        CancellationToken cancellationToken
    )
    {
        var results = await Task.WhenAll(
            permissions.Select(async permission =>
            {
                var scope = InstallTypes.NamespaceOf(permission.Type, installation.Namespace);
                var isAllowed = await diagnostics.IsAllowedAsync(
                    permission.Verb,
                    permission.Type,
                    scope,
                    cancellationToken
                );
                return isAllowed ? null : $"{permission.Verb} {permission.Type.Plural}";
            })
        );
        return [.. results.OfType<string>()];
    }

    private async Task<CheckResult> CheckStorageAsync(string name, CancellationToken cancellationToken)
    {
        var classes = await installation.Api.ListAsync(ResourceType.StorageClasses, null, null, cancellationToken);
        // Kubernetes uses the newest of several default classes.
        var defaultClass = classes
            .Items.Where(item => Array.Exists(DefaultClassAnnotations, key => item.Annotation(key) == "true"))
            .MaxBy(item => item.At("metadata", "creationTimestamp").ToString(), StringComparer.Ordinal);
        if (defaultClass is null)
        {
            const string Message = "the cluster has no default StorageClass, which the PVCs of the spools need";
            var remedy = $"run 'kubectl annotate storageclass NAME {DefaultClassAnnotations[0]}=true'";
            // An existing installation has its volumes, or names its class.
            var workers = await installation.ListWorkersAsync(installation.Namespace, cancellationToken);
            return workers.IsEmpty
                ? CheckResult.Failed(name, Message, remedy)
                : CheckResult.Warning(name, Message, remedy);
        }

        var description = $"the default StorageClass {defaultClass.Key.Name}";
        return defaultClass.At("allowVolumeExpansion") is { ValueKind: JsonValueKind.True }
            ? CheckResult.Passed(name, $"{description} allows volume expansion")
            : CheckResult.Warning(
                name,
                $"{description} does not allow volume expansion",
                "set allowVolumeExpansion if its driver supports that, or give your Kafka clusters another class"
            );
    }

    /// <summary>See <see cref="StuckRollout"/>.</summary>
    [GeneratedRegex(@"^v?1\.35\.[0-3]\b")]
    private static partial Regex StuckRolloutVersionPattern();

    [GeneratedRegex(@"[0-9]+\.[0-9]+")]
    private static partial Regex MinorVersionPattern();
}
