using System.Net;
using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>Validates <see cref="ConsoleOptions"/>, and reports all problems together.</summary>
internal sealed class ConsoleOptionsValidator(IOptions<KubernetesApiOptions> kubernetes)
    : IValidateOptions<ConsoleOptions>
{
    private const int MinSessionKeyLength = 32;
    private const int MinEvents = 1000;

    private const string KeyRemedy = "Generate a key with 'openssl rand -hex 32'.";

    public ValidateOptionsResult Validate(string? name, ConsoleOptions options)
    {
        var failures = FindFailures(options).ToList();
        return failures.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(failures);
    }

    private IEnumerable<string> FindFailures(ConsoleOptions options)
    {
        if (!IsPublicUrl(options.Url))
        {
            yield return "Console:Url must be the https:// URL of the console, without a path. Only a loopback host "
                + "can use http://. Set --url.";
        }

        if (!IPEndPoint.TryParse(options.Listen, out var endPoint) || endPoint.Port == 0)
            yield return "Console:Listen must be an address and a port, such as 0.0.0.0:8080.";
        if (options.HealthPort is < 1 or > IPEndPoint.MaxPort || options.HealthPort == endPoint?.Port)
            yield return "Console:HealthPort must be a port from 1 to 65535 that differs from that of Console:Listen.";
        if (FindTransportFailure(options, endPoint) is { } transport)
            yield return transport;
        if (FindSessionKeyFailure(options) is { } failure)
            yield return failure;
        if (options.MaxEvents < MinEvents)
            yield return $"Console:MaxEvents must be at least {MinEvents}.";
        if (options.LocalAccessReviews && string.IsNullOrWhiteSpace(kubernetes.Value.Namespace))
            yield return "Console:LocalAccessReviews requires a list of namespaces. Set --namespace.";
    }

    private static bool IsPublicUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { PathAndQuery: "/", UserInfo: "", Fragment: "" }
        && url is { Scheme: "https" } or { Scheme: "http", IsLoopback: true };

    private static string? FindTransportFailure(ConsoleOptions options, IPEndPoint? endPoint)
    {
        if (options.HasCertificate)
            return ConsoleCertificate.FindProblem(options);
        // A console with an http:// URL is reached through a forwarded port, which arrives on loopback.
        var needsProxy = IsPublicUrl(options.Url) && options.IsHttps;
        if (!needsProxy || options.AllowCleartext || endPoint is null || IPAddress.IsLoopback(endPoint.Address))
            return null;
        return "Console:Listen would receive session cookies and tokens without TLS. Set Console:CertificateFile and "
            + "Console:KeyFile, or accept that with Console:AllowCleartext.";
    }

    private static string? FindSessionKeyFailure(ConsoleOptions options)
    {
        if (string.IsNullOrEmpty(options.SessionKeyFile))
            return $"Console:SessionKeyFile is required. Set --session-key-file. {KeyRemedy}";
        try
        {
            return options.ReadSessionKey().Length >= MinSessionKeyLength
                ? null
                : $"Console:SessionKeyFile: the key must have at least {MinSessionKeyLength} characters. {KeyRemedy}";
        }
        catch (Exception unreadable) when (unreadable is IOException or UnauthorizedAccessException)
        {
            return $"Console:SessionKeyFile: {unreadable.Message} {KeyRemedy}";
        }
    }
}
