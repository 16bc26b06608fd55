using k8s.Exceptions;
using static GitOpsKafka.Adapters.Kubernetes.Access.KubeconfigFile;

namespace GitOpsKafka.Adapters.Kubernetes.Access;

/// <summary>
/// Finds and merges kubeconfig files as kubectl does, but never falls back to localhost:8080.
/// See https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/#merging-kubeconfig-files.
/// </summary>
internal static class KubeconfigLoader
{
    private const string MissingKey = "kubeconfig-missing";

    /// <summary>Returns whether <see cref="Load"/> failed because no cluster is configured at all.</summary>
    public static bool IsMissing(Exception failure) => failure.Data.Contains(MissingKey);

    /// <param name="path">An explicit file, which must exist; null for KUBECONFIG, or else ~/.kube/config.</param>
    /// <param name="context">Null for the current context.</param>
    /// <exception cref="KubeConfigException">No API server is configured, or the configuration is invalid.</exception>
    public static ApiServerTarget Load(string? path, string? context, ClientEnvironment environment)
    {
        var isExplicit = !string.IsNullOrEmpty(path);
        string[] searched = isExplicit ? [path!] : DefaultPaths(environment);
        var found = Array.FindAll(searched, File.Exists);
        var files = Array.ConvertAll(found, Read);
        // The first file that sets a value or defines a name wins.
        var name = files
            .Select(file => file.CurrentContext)
            .Prepend(context)
            .FirstOrDefault(text => !string.IsNullOrEmpty(text));
        if (name is null && !isExplicit && LoadInCluster(environment) is { } pod)
            return pod;
        if (found.Length == 0)
            throw Missing($"no kubeconfig was found at {string.Join(", ", searched)}");
        var locations = string.Join(", ", found);
        if (name is null)
            throw Missing($"no current-context is set in {locations}");

        Entry Require(string kind, string? entryName, Func<KubeconfigFile, List<Entry?>?> list) =>
            Find(files.SelectMany(file => list(file) ?? []), entryName)
            ?? throw new KubeConfigException($"{kind} \"{entryName}\" is not defined in {locations}");

        var selected = Require("context", name, file => file.Contexts).Context ?? new ContextSection();
        var cluster = Require("cluster", selected.Cluster, file => file.Clusters).Cluster ?? new ClusterSection();
        // kubectl connects anonymously when the context names a user that is not defined.
        var user = Find(files.SelectMany(file => file.Users ?? []), selected.User)?.User ?? new UserSection();
        return new ApiServerTarget(selected.Cluster!, cluster, user, selected.Namespace, environment);
    }

    private static KubeConfigException Missing(string message) => new(message) { Data = { [MissingKey] = true } };

    private static string[] DefaultPaths(ClientEnvironment environment)
    {
        var listed = environment
            .Variable("KUBECONFIG")
            ?.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
        if (listed is { Length: > 0 })
            return Array.ConvertAll(listed, entry => entry.Trim('"'));
        var home = environment.Variable("HOME") ?? environment.Variable("USERPROFILE") ?? "/";
        return [Path.Combine(home, ".kube", "config")];
    }

    // Names are case-sensitive in kubectl. Earlier releases ignored case, so that remains the fallback.
    private static Entry? Find(IEnumerable<Entry?> entries, string? name)
    {
        var matches = entries
            .Where(entry => entry?.Name?.Equals(name, StringComparison.OrdinalIgnoreCase) == true)
            .ToList();
        return matches.Find(entry => entry!.Name == name) ?? matches.FirstOrDefault();
    }

    private static ApiServerTarget? LoadInCluster(ClientEnvironment environment)
    {
        string MountedPath(string name) => Path.Combine(environment.ServiceAccountDirectory, name);

        if (environment.InClusterServer is not { } server || !File.Exists(MountedPath("token")))
            return null;
        var cluster = new ClusterSection { Server = server.ToString(), CertificateAuthority = MountedPath("ca.crt") };
        var @namespace = File.Exists(MountedPath("namespace"))
            ? File.ReadAllText(MountedPath("namespace")).Trim()
            : null;
        return new ApiServerTarget(
            "in-cluster",
            cluster,
            new UserSection { TokenFile = MountedPath("token") },
            @namespace,
            environment
        );
    }
}
