using System.CommandLine;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Usage;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class FlagSpellingTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData("audit list --bootstrap kafka:9092", "--bootstrap-servers")]
    [InlineData("plan --no-prune", "--prune=false")]
    [InlineData("run --no-prune", "--prune=false")]
    [InlineData("run --repo .", "--repository")]
    [InlineData("run --spool spool", "--spool-directory")]
    [InlineData("validate --filename a.yaml", "--file")]
    public async Task Unknown_flag_is_an_error_that_suggests_the_nearest_name(string line, string name)
    {
        var result = await _harness.RunAsync(line.Split(' '));

        Assert.Equal(2, result.Code);
        Assert.Contains($"; did you mean {name}?", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Shortened_variable_is_an_error_and_that_of_a_Service_is_not()
    {
        _harness.Environment["GITOPSKAFKA_WEBHOOK_SERVICE_HOST"] = "10.0.0.1";
        Assert.Equal(0, (await _harness.RunAsync("audit", "list")).Code);

        _harness.Environment.Clear();
        _harness.Environment["GITOPSKAFKA_BOOTSTRAP"] = "kafka:9092";
        Assert.Equal(
            new CliResult(
                2,
                "",
                "error: unknown environment variable GITOPSKAFKA_BOOTSTRAP; "
                    + "did you mean GITOPSKAFKA_BOOTSTRAP_SERVERS?\n"
            ),
            await _harness.RunAsync("audit", "list")
        );
    }

    [Fact]
    public void Flag_has_the_same_first_sentence_in_every_command_and_process()
    {
        // As in kubectl, the command decides what these flags apply to.
        string[] contextual =
        [
            "--namespace",
            "--output",
            "--file",
            "--from",
            "--name",
            "--topic",
            "--group",
            "--retention",
            "--commit",
        ];
        var ofCommands = Descendants(CreateRoot())
            .Where(command => command.Name != "demo")
            .SelectMany(command => command.Options.Where(option => !option.Hidden))
            .Select(option => (option.Name, Help: option.Description!));
        var ofProcesses = new[] { ReconcilerSwitches.Table, WorkerSwitches.Table, WebhookSwitches.Table }
            .SelectMany(table => table.All)
            .Select(option => (option.Name, option.Help));

        var sentences = ofCommands
            .Concat(ofProcesses)
            .Where(flag => !contextual.Contains(flag.Name))
            .GroupBy(flag => flag.Name, flag => flag.Help.Split(". ")[0].TrimEnd('.'));

        Assert.All(sentences, flag => Assert.Single(flag.Distinct()));
    }

    [Fact]
    public async Task Help_command_prints_the_page_of_the_help_option_within_120_columns()
    {
        foreach (var command in Descendants(CreateRoot()))
        {
            var words = CommandPath.Of(command).Split(' ')[1..];
            var help = await _harness.RunAsync(["help", .. words]);

            Assert.Equal(await _harness.RunAsync([.. words, "--help"]), help);
            Assert.All(help.Output.Split('\n'), line =>
                Assert.True(line.Length <= 120 && line == line.TrimEnd(), line)
            );
        }
    }

    [Theory]
    [InlineData("KafkaCluster/streaming/orders", "streaming/orders=localhost:1")]
    [InlineData("KafkaCluster/streaming/orders", "KafkaCluster/streaming/orders=localhost:1")]
    [InlineData("KafkaCluster/streaming/subject", "localhost:1")]
    [InlineData("KafkaConnect/streaming/etl", "connect/streaming/etl=localhost:1")]
    public void Kafka_bootstrap_accepts_every_form(string key, string entry)
    {
        var command = new ProgramCommand(ProgramCommand.StandaloneName, "");
        var option = new ServerAddressOption(command);
        command.Parsed = command.Parse(["--kafka-bootstrap", entry]);

        var addresses = option.Read(ResourceKey.Parse("KafkaCluster/streaming/subject"));

        Assert.Equal(KeyValuePair.Create(key, "localhost:1"), Assert.Single(addresses));
    }

    private static IEnumerable<Command> Descendants(Command command) =>
        command.Subcommands.SelectMany(Descendants).Prepend(command);

    private RootCommand CreateRoot() =>
        RootCommandFactory.Create(_harness.CreateServices(new CliConsole(TextWriter.Null, TextWriter.Null)));
}
