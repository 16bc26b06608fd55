using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Run.Commands;
using GitOpsKafka.Cli.Usage;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Tests.Unit.Clients.Bus;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class RunCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Options_are_mapped_to_configuration_keys()
    {
        await using var run = Read("--repository . --spool-directory spool --poll-interval 1m30s --token-file token");

        using var values = new ConfigurationManager();
        run.AddTo(values);

        Assert.Equal(
            ("00:01:30", Path.Combine(_harness.Folder, "token")),
            (values["Git:PollInterval"], values["Git:TokenFile"])
        );
        Assert.False(run.HasWebhook);
    }

    [Fact]
    public async Task Feedback_and_checkpoints_reach_the_host()
    {
        using var bus = MockBus.Start();
        await using var run = Read(
            "--repository https://git.test/team/kafka.git --spool-directory spool "
                + $"--bootstrap-servers {bus.BootstrapServers} "
                + "--commit-status-provider gitea --commit-status-token-file token --notification-url-file url "
                + "--console-url https://console.test --checkpoint-namespace audit"
        );

        await using var host = RunHost.Build(run, isVerbose: false);

        var feedback = host.Services.GetRequiredService<IOptions<FeedbackOptions>>().Value;
        Assert.Equal(
            ("gitea", Path.Combine(_harness.Folder, "token"), Path.Combine(_harness.Folder, "url")),
            (feedback.Provider, feedback.TokenFile, feedback.NotificationUrlFile)
        );
        Assert.Equal(
            "https://console.test",
            host.Services.GetRequiredService<IOptions<ConsoleLinkOptions>>().Value.Url
        );
        Assert.True(
            host.Services.GetRequiredService<IServiceProviderIsService>().IsService(typeof(AuditCheckpointSigner))
        );
    }

    [Theory]
    [InlineData(
        "LeaderElection:Enabled requires --bootstrap-servers",
        "--set",
        "LeaderElection:Enabled=true",
        "--bootstrap-servers",
        ""
    )]
    [InlineData(
        "Bus:Kafka:sasl.password requires --bootstrap-servers",
        "--set",
        "Bus__Kafka__sasl.password=hunter2",
        "--bootstrap-servers",
        ""
    )]
    [InlineData("--set expects KEY=VALUE, such as Reconciler:ResyncInterval=1m", "--set", "Paused=true")]
    [InlineData("--poll-interval 15: expected a duration such as 15s or 1m", "--poll-interval", "15")]
    [InlineData(
        "the webhook requires both --webhook-certificate-file and --webhook-key-file",
        "--webhook-key-file",
        "tls.key"
    )]
    [InlineData(
        "the webhook requires both --webhook-certificate-file and --webhook-key-file",
        "--webhook-listen",
        "0.0.0.0:9443"
    )]
    public async Task Invalid_or_incomplete_options_are_rejected(string error, params string[] args)
    {
        var result = await _harness.RunAsync(["run", "--repository", ".", "--spool-directory", "spool", .. args]);

        Assert.Equal((2, $"error: {error}\n"), (result.Code, result.Error));
    }

    private RunSettings Read(string commandLine)
    {
        var services = _harness.CreateServices(new CliConsole(TextWriter.Null, TextWriter.Null));
        var command = new ProgramCommand(ProgramCommand.StandaloneName, "");
        var options = new RunOptions(command, services);
        command.Parsed = command.Parse(commandLine);
        return RunSettings.Read(options, services);
    }
}
