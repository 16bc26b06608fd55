using GitOpsKafka.Webhook;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class WebhookOptionsTests
{
    [Fact]
    public void All_invalid_options_are_reported_together()
    {
        var result = Validate(
            new WebhookOptions
            {
                Listen = "everywhere",
                HealthPort = 70_000,
                GracePeriod = TimeSpan.FromHours(1),
                MaximumConcurrency = 0,
                KeyFile = "tls.key",
            }
        );

        Assert.Equal(
            [
                "listen: \"everywhere\" must be an address and port, such as 0.0.0.0:9443",
                "health-port: 70000 must be between 0 and 65535",
                "grace-period: 1h must be between 0s and 5m",
                "maximum-concurrency: 0 must be between 1 and 10000",
                "certificate-file: required with key-file; set it to the PEM file with the serving certificate",
            ],
            result.Failures
        );
    }

    [Fact]
    public void Certificate_files_are_optional_if_a_webhook_configuration_is_named()
    {
        Assert.True(Validate(new WebhookOptions()).Succeeded);
        Assert.Equal(
            ["webhook-configuration: required without certificate-file"],
            Validate(new WebhookOptions { ConfigurationName = "" }).Failures
        );
    }

    [Fact]
    public void Missing_invalid_and_mismatched_files_are_reported()
    {
        using var files = new PemFiles();
        using var otherFiles = new PemFiles();

        Assert.True(Validate(files.Certificate, files.Key).Succeeded);
        Assert.StartsWith(
            $"certificate-file: {files.Certificate}x cannot be read: ",
            Validate(files.Certificate + "x", files.Key).Failures!.Single()
        );
        Assert.StartsWith(
            $"key-file: {otherFiles.Key} contains no PEM private key that matches",
            Validate(files.Certificate, otherFiles.Key).Failures!.Single()
        );
        Assert.StartsWith(
            $"key-file: {files.Certificate} contains no PEM private key that matches",
            Validate(files.Certificate, files.Certificate).Failures!.Single()
        );
        File.WriteAllText(files.Key, "secret");
        Assert.Equal(
            $"key-file: {files.Key} is not in PEM format",
            Validate(files.Certificate, files.Key).Failures!.Single()
        );
    }

    [Fact]
    public void Expired_certificate_is_rejected_at_startup()
    {
        using var files = new PemFiles();
        files.Renew(DateTimeOffset.UtcNow.AddDays(-9), DateTimeOffset.UtcNow.AddDays(-2));

        Assert.StartsWith(
            $"certificate-file: {files.Certificate} expired at ",
            Validate(files.Certificate, files.Key).Failures!.Single()
        );
    }

    [Fact]
    public void Unknown_flags_are_detected_and_known_flags_map_to_options()
    {
        Assert.Equal(
            "--cert",
            WebhookSwitches.Table.FindUnknownSwitch(["--listen", "0.0.0.0:9443", "--cert=/tls.crt"])
        );
        Assert.Null(
            WebhookSwitches.Table.FindUnknownSwitch(["--listen=0.0.0.0:9443", "--Logging:LogLevel:Default", "Debug"])
        );
        Assert.All(
            WebhookSwitches
                .Table.All.Select(option => option.Setting.Split(':'))
                .Where(setting => setting[0] == WebhookOptions.Section),
            setting => Assert.NotNull(typeof(WebhookOptions).GetProperty(setting[1]))
        );
    }

    private static ValidateOptionsResult Validate(string certificate, string key) =>
        Validate(new WebhookOptions { CertificateFile = certificate, KeyFile = key });

    private static ValidateOptionsResult Validate(WebhookOptions options) =>
        new WebhookOptionsValidator(TimeProvider.System).Validate(null, options);
}
