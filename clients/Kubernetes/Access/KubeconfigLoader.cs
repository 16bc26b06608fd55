using k8s.Exceptions;
using k8s.KubeConfigModels;
using static GitOpsKafka.Clients.Kubernetes.Access.KubeconfigFile;

namespace GitOpsKafka.Clients.Kubernetes.Access;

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

        KubeConfigException Undefined(string kind, string? entry) =>
            new($"{kind} \"{entry}\" is not defined in {locations}");

        var named = Find(files.SelectMany(file => file.Contexts ?? []), entry => entry.Name, name)
            ?? throw Undefined("context", name);
        var selected = named.ContextDetails ?? new ContextDetails();
        var cluster = Find(files.SelectMany(file => file.Clusters ?? []), entry => entry.Name, selected.Cluster)
            ?? throw Undefined("cluster", selected.Cluster);
        // kubectl connects anonymously when the context names a user that is not defined.
        var user = Find(files.SelectMany(file => file.Users ?? []), entry => entry.Name, selected.User);
        return new ApiServerTarget(
            selected.Cluster,
            (ClusterSection?)cluster.ClusterEndpoint ?? new ClusterSection(),
            (UserSection?)user?.UserCredentials ?? new UserSection(),
            selected.Namespace,
            environment
        );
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

    private static T? Find<T>(IEnumerable<T?> entries, Func<T, string?> nameOf, string? name)
        where T : class => name is null ? null : entries.OfType<T>().FirstOrDefault(entry => nameOf(entry) == name);

    /// <summary>The in-cluster configuration of KubernetesClient does not read its token again after a 401.</summary>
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
