using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Fixtures;

/// <summary>
/// The loopback address at which an API server calls a webhook, and the webhook's serving certificate.
/// </summary>
internal sealed class WebhookAddress
{
    /// <summary>Objects with this label bypass the webhook when they are written or deleted.</summary>
    public const string BypassLabel = "past-the-webhook";

    private readonly CertificateAuthority _ca;

    public WebhookAddress(string folder, CertificateAuthority ca)
    {
        (_ca, CertificateFile, KeyFile) = (
            ca,
            Path.Combine(folder, "webhook.crt"),
            Path.Combine(folder, "webhook.key")
        );
        ca.WriteServerCertificate(CertificateFile, KeyFile, "127.0.0.1", "localhost");
    }

    /// <summary>The ValidatingWebhookConfiguration from the install manifests.</summary>
    public static string ValidatingConfiguration => ReadInstallManifest("validatingwebhookconfiguration.yaml");

    public string CertificateFile { get; }

    public string KeyFile { get; }

    public LoopbackPort Port { get; } = LoopbackPort.Reserve();

    /// <summary>The MutatingWebhookConfiguration from the install manifests, with this address.</summary>
    public string MutatingConfiguration =>
        WithLocalAddress(ReadInstallManifest("mutatingwebhookconfiguration.yaml"), "default");

    /// <summary>
    /// Rewrites a webhook configuration to use this address instead of a Service, and to exclude objects with
    /// <see cref="BypassLabel"/>.
    /// </summary>
    public string WithLocalAddress(string configuration, string path = "validate") =>
        Regex.Replace(
            configuration,
            @"(?<indent> +)clientConfig:\n(?:\k<indent> .*\n)+(?:\k<indent>objectSelector:\n(?<labels>.*\n))?",
            $"${{indent}}clientConfig: {{url: 'https://{Port.Address}/{path}', caBundle: {_ca.CaBundle}}}\n"
                + "${indent}objectSelector:\n${labels}"
                + $"${{indent}}  matchExpressions: [{{key: {BypassLabel}, operator: DoesNotExist}}]\n"
        );

    private static string ReadInstallManifest(string file) =>
        File.ReadAllText(Path.Combine(Checkout.Root, "manifests", "install", "webhook", file));
}
