using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>
/// The certificate and the token of one demo. The token keeps web pages and the other users of this machine away from
/// the user's manifests, and kubectl sends a token only over TLS. Thread-safe.
/// </summary>
internal sealed class DemoCredentials : IDisposable
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(365);

    private readonly string _token = RandomNumberGenerator.GetHexString(64);
    private readonly CertificateAuthority _ca;

    public DemoCredentials(DateTimeOffset now)
    {
        _ca = CertificateAuthority.Create("gitopskafka-demo", 2 * Lifetime, now);
        // A client that ignores tls-server-name verifies the address.
        var names = new NodeNames("demo", [DemoClient.ServerName, "127.0.0.1"]);
        var issued = CertificateIssuer.ForNode(_ca, null, names, Lifetime, now);
        using var inMemory = X509Certificate2.CreateFromPem(issued.ChainPem, issued.Key.Reveal());
        // TLS on Windows cannot use a key that exists only in memory.
        Certificate = X509CertificateLoader.LoadPkcs12(inMemory.Export(X509ContentType.Pkcs12), password: null);
    }

    public X509Certificate2 Certificate { get; }

    public bool Accepts(string authorization) =>
        CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(authorization),
            Encoding.UTF8.GetBytes($"Bearer {_token}")
        );

    public string ToKubeconfig(string server, string @namespace) =>
        $"""
            apiVersion: v1
            kind: Config
            clusters:
            - name: demo
              cluster:
                server: {server}
                tls-server-name: {DemoClient.ServerName}
                certificate-authority-data: {Convert.ToBase64String(Encoding.UTF8.GetBytes(_ca.CertificatesPem))}
            users:
            - name: demo
              user:
                token: "{_token}"
            contexts:
            - name: demo
              context:
                cluster: demo
                user: demo
                namespace: "{@namespace}"
            current-context: demo

            """;

    public void Dispose() => Certificate.Dispose();
}
