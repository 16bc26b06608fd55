using Confluent.Kafka;
using GitOpsKafka.Core.Certificates;
using k8s;
using CertificateAuthority = GitOpsKafka.Core.Certificates.CertificateAuthority;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Issues client certificates from the CAs that GitOpsKafka manages for a cluster, as any user who can read the
/// cluster's Secrets could.
/// </summary>
internal sealed class ClientCertificates(IKubernetes kubernetes, string @namespace, string cluster)
{
    /// <summary>Returns the cluster CA certificates that clients must currently trust.</summary>
    public async Task<string> GetCaBundleAsync() => (await ReadSecretAsync($"{cluster}-cluster-ca"))["ca.crt"];

    /// <summary>Issues a certificate from the current clients CA.</summary>
    public async Task<IssuedCertificate> IssueAsync(string principal) =>
        CertificateIssuer.ForClient(
            await ReadClientsCaAsync(),
            null,
            principal,
            TimeSpan.FromHours(1),
            DateTimeOffset.UtcNow
        );

    public async Task<CertificateAuthority> ReadClientsCaAsync()
    {
        var data = await ReadSecretAsync($"{cluster}-clients-ca-key");
        return (
            (CaReadResult.Usable)
                CertificateAuthority.Read(data["ca.crt"], new PrivateKeyPem(data["ca.key"]), DateTimeOffset.UtcNow)
        ).Ca;
    }

    /// <summary>Returns the configuration of a client that authenticates with a new certificate.</summary>
    public async Task<ClientConfig> GetMtlsConfigAsync(string bootstrap, string principal)
    {
        var issued = await IssueAsync(principal);
        return new ClientConfig
        {
            BootstrapServers = bootstrap,
            SecurityProtocol = SecurityProtocol.Ssl,
            SslCaPem = await GetCaBundleAsync(),
            SslKeyPem = issued.Key.Reveal(),
            SslCertificatePem = issued.ChainPem,
        };
    }

    private async Task<Dictionary<string, string>> ReadSecretAsync(string secret) =>
        (await kubernetes.CoreV1.ReadNamespacedSecretAsync(secret, @namespace)).Data.ToDictionary(
            entry => entry.Key,
            entry => Encoding.UTF8.GetString(entry.Value),
            StringComparer.Ordinal
        );
}
