using System.Net;

namespace GitOpsKafka.Core.Ports;

/// <summary>
/// The ownership check for the objects of the installation itself, which no resource owns. A writer passes the object
/// that it has read, and makes its write conditional on that object. Pure. See decision 0078.
/// </summary>
public static class InstallationObjects
{
    private const string Product = "gitopskafka";
    private const string NameLabel = "app.kubernetes.io/name";
    private const string ManagedBy = "app.kubernetes.io/managed-by";

    /// <summary>
    /// Returns whether an object in which a process stores its state belongs to something else. Helm, Kustomize or an
    /// administrator may have created it empty, and a restore may have left only its content.
    /// </summary>
    /// <param name="ownKeys">The keys of a Secret or ConfigMap of which any one identifies its format.</param>
    public static bool IsForeignState(KubeObject live, params IEnumerable<string> ownKeys)
    {
        if (live.Label(NameLabel) == Product || IsRepository(live) || WasWritten(live))
            return false;
        if (live.At("webhooks") is { } webhooks)
            return !webhooks
                .EnumerateArray()
                .All(webhook => webhook.Text("name")!.EndsWith($".{ResourceKinds.Group}", StringComparison.Ordinal));
        if (HasOtherOwner(live))
            return true;
        if (live.Key.Type == ResourceType.Leases)
            return live.At("spec")?.Text("holderIdentity") is { Length: > 0 }
                || live.At("spec", "renewTime") is not null;
        var keys = KeysOf(live, "data").Concat(KeysOf(live, "binaryData")).ToList();
        return keys.Count > 0 && !keys.Intersect(ownKeys, StringComparer.Ordinal).Any();
    }

    /// <summary>Returns whether an object has the labels of the installation only because a tool copied them.</summary>
    public static bool IsCopy(KubeObject live) => HasOtherOwner(live) && !WasWritten(live);

    /// <summary>
    /// Returns whether an administrator provides a ServiceAccount, typically with a cloud identity. The pods use it,
    /// and the CLI does not change or delete it.
    /// </summary>
    public static bool IsProvidedAccount(KubeObject? live) =>
        live is not null
        && live.Key.Type == ResourceType.ServiceAccounts
        && live.Label(ManagedBy) != MetadataKeys.CliManager
        && IsUnclaimed(live);

    /// <summary>Rejects an object for which <see cref="IsForeignState"/> is true.</summary>
    /// <exception cref="KubernetesApiException">The object is foreign.</exception>
    public static void RequireState(KubeObject? live, params IEnumerable<string> ownKeys)
    {
        if (live is not null && IsForeignState(live, ownKeys))
            throw Reject(live, $"label it {NameLabel}={Product}");
    }

    /// <summary>Checks an object that the CLI or the setup of a worker is about to replace.</summary>
    /// <exception cref="KubernetesApiException">The object is foreign.</exception>
    public static void RequireReplaceable(KubeObject? live, KubeObject desired)
    {
        if (live is null || IsReplaceable(live, desired))
            return;
        var label = $"label it {ManagedBy}={MetadataKeys.CliManager}";
        throw Reject(live, HasOtherOwner(live) ? $"remove its owner and {label}" : label);
    }

    private static bool IsReplaceable(KubeObject live, KubeObject desired)
    {
        if (live.Label(ManagedBy) == MetadataKeys.CliManager)
            return !IsCopy(live);
        var isUnclaimed = IsUnclaimed(live);
        // The user has passed new values for credentials that were stored in advance.
        if (live.Key.Type == ResourceType.Secrets && KeysOf(desired, "data").Any())
            return isUnclaimed && !IsForeignState(live, KeysOf(desired, "data"));
        // Every installation shares the CRDs, and a namespace that the user created gets only one label.
        if (live.Key.Type.Group != ResourceKinds.Group)
            return desired.Label(ManagedBy) is null || (isUnclaimed && IsRepository(live));
        if (ManagedFields.Of(live).Any(entry => entry.Text("manager") == MetadataKeys.SetupManager))
            return true;
        // A source that gets another repository prunes its resources.
        return isUnclaimed && live.At("spec")?.Text("url") == desired.At("spec")?.Text("url");
    }

    private static bool IsUnclaimed(KubeObject live) =>
        !HasOtherOwner(live) && live.Annotation("meta.helm.sh/release-name") is null;

    private static bool IsRepository(KubeObject live) =>
        live.Label(MetadataKeys.Cluster) == RepositoryConfigMap.ClusterLabel;

    private static bool HasOtherOwner(KubeObject live) => OwnerReference.AllOf(live).Any(owner => !owner.IsResource);

    /// <summary>An object that an earlier release used stays in use, because the installation depends on it.</summary>
    private static bool WasWritten(KubeObject live) =>
        ManagedFields
            .Of(live)
            .Any(entry => entry.Text("manager")?.StartsWith(Product, StringComparison.Ordinal) == true);

    private static IEnumerable<string> KeysOf(KubeObject live, params ReadOnlySpan<string> path) =>
        live.At(path)?.EnumerateObject().Select(entry => entry.Name) ?? [];

    private static KubernetesApiException Reject(KubeObject live, string handover)
    {
        var name = live.Key.Namespace.Length == 0 ? $"{live.Key.Type.Kind}/{live.Key.Name}" : $"{live.Key}";
        return new KubernetesApiException(
            HttpStatusCode.Forbidden,
            ForeignObjects.NameTaken,
            $"{name} already exists and does not belong to this installation; if GitOpsKafka may take it over, "
                + $"{handover}; otherwise rename it, or use another name or namespace for GitOpsKafka"
        );
    }
}
