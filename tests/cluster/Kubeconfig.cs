namespace GitOpsKafka.TestCluster;

/// <summary>Writes kubeconfig files that use a bearer token and verify the server's certificate.</summary>
public static class Kubeconfig
{
    /// <summary>
    /// Writes a kubeconfig and returns its path. The file uses YAML's JSON-like flow style, which needs no extra
    /// quoting.
    /// </summary>
    public static string Write(string path, Uri server, string caBundle, string token, string user = "admin")
    {
        File.WriteAllText(
            path,
            $$$"""
            apiVersion: v1
            kind: Config
            clusters: [{name: test, cluster: {server: "{{{server.GetLeftPart(
                UriPartial.Authority
            )}}}", certificate-authority-data: {{{caBundle}}}}}]
            users: [{name: "{{{user}}}", user: {token: "{{{token}}}"}}]
            contexts: [{name: test, context: {cluster: test, user: "{{{user}}}"}}]
            current-context: test

            """
        );
        return path;
    }
}
