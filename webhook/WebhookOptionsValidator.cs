using System.Net;
using GitOpsKafka.Webhook.Certificates;

namespace GitOpsKafka.Webhook;

/// <summary>Validates the options, including the certificate files, and reports all errors together.</summary>
internal sealed class WebhookOptionsValidator(TimeProvider time) : IValidateOptions<WebhookOptions>
{
    public ValidateOptionsResult Validate(string? name, WebhookOptions options)
    {
        var errors = FindErrors(options).ToArray();
        return errors.Length == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(errors);
    }

    private IEnumerable<string> FindErrors(WebhookOptions options)
    {
        if (!IPEndPoint.TryParse(options.Listen, out _) || !options.Listen.Contains(':'))
            yield return $"listen: \"{options.Listen}\" must be an address and port, such as 0.0.0.0:9443";
        if (options.HealthPort is < IPEndPoint.MinPort or > IPEndPoint.MaxPort)
            yield return $"health-port: {options.HealthPort} must be between 0 and 65535";
        if (
            options.CertificateInterval < TimeSpan.FromSeconds(1)
            || options.CertificateInterval > TimeSpan.FromHours(1)
        )
            yield return $"certificate-interval: {GoDuration.Format(options.CertificateInterval)} "
                + "must be between 1s and 1h";
        if (options.GracePeriod < TimeSpan.Zero || options.GracePeriod > TimeSpan.FromMinutes(5))
            yield return $"grace-period: {GoDuration.Format(options.GracePeriod)} must be between 0s and 5m";
        if (options.MaximumConcurrency is < 1 or > 10_000)
            yield return $"maximum-concurrency: {options.MaximumConcurrency} must be between 1 and 10000";
        foreach (var error in options.UsesCertificateFiles ? CheckCertificateFiles(options) : CheckObjectNames(options))
            yield return error;
    }

    private static IEnumerable<string> CheckObjectNames(WebhookOptions options) =>
        from option in new (string Name, string Value)[]
        {
            ("install-namespace", options.Namespace),
            ("ca-secret", options.CaSecret),
            ("webhook-configuration", options.ConfigurationName),
        }
        where option.Value.Length == 0
        select $"{option.Name}: required without certificate-file";

    private IEnumerable<string> CheckCertificateFiles(WebhookOptions options)
    {
        if (options.CertificateFile.Length == 0)
            yield return "certificate-file: required with key-file; set it to the PEM file with the serving certificate";
        if (options.KeyFile.Length == 0)
            yield return "key-file: required with certificate-file; set it to the PEM file with the private key";
        if (options is { CertificateFile.Length: > 0, KeyFile.Length: > 0 } && FindFileProblem(options) is { } problem)
            yield return problem;
    }

    private string? FindFileProblem(WebhookOptions options)
    {
        try
        {
            CertificateFileReader.Read(options.CertificateFile, options.KeyFile, time.GetUtcNow());
            return null;
        }
        catch (InvalidDataException failure)
        {
            return failure.Message;
        }
    }
}
