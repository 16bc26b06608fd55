using System.Diagnostics;

namespace GitOpsKafka.Tests.Integration;

/// <summary>Tests the processes as their operators use them: help, option errors, endpoints and shutdown.</summary>
[Collection(LivePlatformCollection.Name)]
public sealed class ProcessTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    [Theory]
    [InlineData("reconciler", "--repository", "Bus__BootstrapServers|Git__Url")]
    [InlineData("worker", "--bootstrap-servers", "Bus__BootstrapServers")]
    [InlineData("webhook", "--certificate-file", "Webhook__Listen")]
    public async Task Help_lists_flags_and_environment_variables(string name, string option, string variables)
    {
        await using var process = new ProductProcess(name, Path.GetTempPath());

        var help = await process.RunAsync("--help");

        Assert.Equal((0, ""), (help.ExitCode, help.Error));
        Assert.Contains(option, help.Output);
        Assert.Contains(variables.Split('|'), variable => help.Output.Contains(variable, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(
        "reconciler",
        "BootstrapServers|SpoolDirectory|Url|PollInterval|ResyncInterval",
        "--poll-interval",
        "00:00:00",
        "--Reconciler:ResyncInterval",
        "00:00:00"
    )]
    [InlineData("worker", "BootstrapServers|SpoolDirectory|Concurrency", "--concurrency", "0")]
    [InlineData(
        "webhook",
        "key-file|maximum-concurrency",
        "--certificate-file",
        "tls.crt",
        "--maximum-concurrency",
        "0"
    )]
    public async Task All_invalid_options_are_reported_together(
        string name,
        string invalidOptions,
        params string[] arguments
    )
    {
        await using var process = new ProductProcess(name, Path.GetTempPath());

        var run = await process.RunAsync(arguments);

        Output.WriteLine(run.Error);
        Assert.Equal(2, run.ExitCode);
        Assert.All(invalidOptions.Split('|'), option => Assert.Contains(option, run.Error));
        Assert.DoesNotContain("   at ", run.Error);
    }

    [Theory]
    [InlineData("reconciler")]
    [InlineData("worker")]
    [InlineData("webhook")]
    public async Task Unknown_flag_is_rejected(string name)
    {
        await using var process = new ProductProcess(name, Path.GetTempPath());

        var run = await process.RunAsync("--reposotory", "https://git.example.com/platform.git");

        Assert.Equal(2, run.ExitCode);
        Assert.Contains("--reposotory", run.Error);
    }

    [SkippableFact]
    public Task Reconciler_with_a_wrong_URL_passes_its_readiness_probe() =>
        RunOnPlatformAsync(async () =>
        {
            using var folder = new TempFolder("wrong-url");
            using var closedPort = LoopbackPort.Reserve();
            await using var process = new ProductProcess(
                "reconciler",
                folder.Path,
                $"--repository=git://{closedPort.Address}/platform.git",
                $"--bootstrap-servers={closedPort.Address}",
                $"--spool-directory={folder.File("spool")}",
                $"--cache-directory={folder.File("git")}",
                $"--kubeconfig={Platform.Kubectl.KubeconfigPath}",
                "--reconcile-unmanaged=false"
            );

            await process.StartWithoutReadinessAsync(default);

            await Eventually.TrueAsync(
                async () => (await process.GetAsync("readyz?exclude=source")).Status == 200,
                "the readiness probe to pass"
            );
            Assert.Equal((503, "source: the repository has not been read yet"), await process.GetAsync("readyz"));
        });

    [SkippableFact]
    public Task Health_readiness_and_metrics_endpoints_respond() =>
        RunOnPlatformAsync(async () =>
        {
            foreach (var process in new[] { Platform.Reconciler, Platform.Worker })
            {
                Assert.Equal((200, "ok"), await process.GetAsync("healthz"));
                await Eventually.TrueAsync(
                    async () => (await process.GetAsync("readyz")).Status == 200,
                    $"{process.Name} to be ready"
                );
                var (status, metrics) = await process.GetAsync("metrics");
                Assert.Equal(200, status);
                Assert.Contains(PrometheusText.Parse(metrics).Families.Keys, name =>
                    name.StartsWith("gitopskafka_", StringComparison.Ordinal)
                );
            }

            using var http = new HttpClient();
            Assert.Equal("ok", await http.GetStringAsync(new Uri(Platform.Webhook.HealthUrl, "healthz")));
            Assert.Equal("ok", await http.GetStringAsync(new Uri(Platform.Webhook.HealthUrl, "readyz")));
            Assert.Contains(
                "gitopskafka_webhook_certificate_expiry_seconds",
                PrometheusText
                    .Parse(await http.GetStringAsync(new Uri(Platform.Webhook.HealthUrl, "metrics")))
                    .Families.Keys
            );
        });

    [SkippableFact]
    public Task Sigterm_stops_a_process_promptly_with_exit_code_0() =>
        RunOnPlatformAsync(async () =>
        {
            foreach (var process in new[] { Platform.Worker, Platform.Reconciler })
            {
                var started = Stopwatch.GetTimestamp();
                Assert.True(await process.StopAsync(default), $"{process.Name} did not exit after SIGTERM");
                Output.WriteLine(
                    $"{process.Name} stopped after {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms "
                        + $"with exit code {process.ExitCode}"
                );
                Assert.Equal(0, process.ExitCode);
                await process.StartWithoutReadinessAsync(default);
            }
        });
}
