using System.Net;
using GitOpsKafka.Clients.Network;
using k8s.Exceptions;

namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>The API server, route and user that a kubeconfig context or a service account selects. Immutable.</summary>
internal sealed class ApiServerTarget
{
    /// <exception cref="KubeConfigException">The server, proxy or CA of the cluster is invalid.</exception>
    public ApiServerTarget(
        string clusterName,
        KubeconfigFile.ClusterSection cluster,
        KubeconfigFile.UserSection user,
        string? @namespace,
        ClientEnvironment environment
    )
    {
        Cluster = cluster;
        Namespace = string.IsNullOrEmpty(@namespace) ? "default" : @namespace;
        CaPem = ReadPem("certificate-authority", cluster.CertificateAuthorityData, cluster.CertificateAuthority);
        Server = ParseServer(cluster.Server ?? "", usesTls: CaPem is not null || cluster.SkipTlsVerify)
            ?? throw new KubeConfigException($"cluster \"{clusterName}\" has no valid server URL");
        if (!string.IsNullOrEmpty(cluster.ProxyUrl))
        {
            Proxy = ProxyServer.TryParse(cluster.ProxyUrl)
                ?? throw new KubeConfigException(
                    $"the proxy-url of cluster \"{clusterName}\" is not an http, https or socks5 URL"
                );
        }
        else if (!IsInCluster(Server, environment))
        {
            Proxy = ProxyEnvironment.ForKubernetes(Server, environment.Variable);
        }

        User = IsCleartext(Server, cluster.ProxyUrl) ? WithoutCredentials(user) : user;
    }

    public KubeconfigFile.ClusterSection Cluster { get; }

    /// <summary>The user, without its credentials if they would cross a network unencrypted.</summary>
    public KubeconfigFile.UserSection User { get; }

    public string Namespace { get; }

    /// <summary>The server URL. It ends with a slash, so that requests keep a path prefix such as Rancher's.</summary>
    public Uri Server { get; }

    /// <summary>The proxy; null for a direct connection.</summary>
    public ProxyServer? Proxy { get; }

    /// <summary>The trusted CAs; null to use the system's trust store.</summary>
    public string? CaPem { get; }

    /// <summary>Reads a value that is either inline in base64 or in a file.</summary>
    /// <returns>Null when neither is set.</returns>
    /// <exception cref="KubeConfigException">The value is not base64, or the file cannot be read.</exception>
    public static string? ReadPem(string field, string? base64, string? path)
    {
        try
        {
            if (!string.IsNullOrEmpty(base64))
                return Encoding.UTF8.GetString(Convert.FromBase64String(base64));
            return path is null ? null : File.ReadAllText(path);
        }
        catch (FormatException failure)
        {
            throw new KubeConfigException($"{field}-data is not valid base64", failure);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new KubeConfigException($"{field} cannot be read: {failure.Message}", failure);
        }
    }

    /// <summary>A proxy from the environment is never used for a loopback address.</summary>
    private static bool IsCleartext(Uri server, string? proxyUrl) =>
        server.Scheme == Uri.UriSchemeHttp && !(server.IsLoopback && string.IsNullOrEmpty(proxyUrl));

    /// <summary>
    /// kubectl also connects anonymously to such a server, which is typically a proxy that adds its own credentials.
    /// Source: ClientConfig in k8s.io/client-go/tools/clientcmd/client_config.go.
    /// </summary>
    private static KubeconfigFile.UserSection WithoutCredentials(KubeconfigFile.UserSection user) =>
        new()
        {
            Impersonate = user.Impersonate,
            ImpersonateUid = user.ImpersonateUid,
            ImpersonateGroups = user.ImpersonateGroups,
            ImpersonateExtras = user.ImpersonateExtras,
        };

    private static Uri? ParseServer(string text, bool usesTls)
    {
        var absolute = text.Contains("://", StringComparison.Ordinal)
            ? text
            : (usesTls ? "https://" : "http://") + text;
        if (!Uri.TryCreate(absolute, UriKind.Absolute, out var uri) || uri.Scheme is not ("http" or "https"))
            return null;
        var server = new UriBuilder(uri.Scheme, uri.Host, uri.Port) { Path = uri.AbsolutePath.TrimEnd('/') + "/" };
        // k3d writes the wildcard address, to which .NET does not connect.
        if (server.Host == "0.0.0.0")
            server.Host = IPAddress.Loopback.ToString();
        else if (server.Host == "[::]")
            server.Host = "[::1]";
        return server.Uri;
    }

    /// <summary>In a pod, HTTPS_PROXY is meant for Git, and that proxy usually cannot reach the API server.</summary>
    private static bool IsInCluster(Uri server, ClientEnvironment environment) =>
        environment.InClusterServer is { } inCluster
        && (
            server.Host == inCluster.Host
            || server.Host is "kubernetes" or "kubernetes.default" or "kubernetes.default.svc"
            || server.Host.StartsWith("kubernetes.default.svc.", StringComparison.Ordinal)
        );
}
