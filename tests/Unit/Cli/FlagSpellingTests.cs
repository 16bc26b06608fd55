using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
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

    [Fact]
    public async Task Every_alias_sets_its_flag_and_is_hidden_from_help_and_completion()
    {
        var root = CreateRoot();
        HiddenOptions.AddAliases(root);
        var aliases = Aliases.Flags.Where(flag => flag.Command.StartsWith("gitopskafka ", StringComparison.Ordinal));

        Assert.NotEmpty(aliases);
        foreach (var (path, alias, name) in aliases)
        {
            var words = path.Split(' ')[1..];
            var parsed = root.Parse([.. words, alias, "value"]);
            var option = parsed.CommandResult.Command.Options.Single(candidate => candidate.Name == name);
            var line = $"{string.Join(' ', words)} --";
            var suggestions = (await _harness.RunAsync($"[suggest:{line.Length}]", line)).Output.Split('\n');
            var help = (await _harness.RunAsync([.. words, "--help"])).Output;

            Assert.Equal("value", Assert.Single(parsed.GetResult(option)!.Tokens).Value);
            Assert.Contains(name, suggestions);
            Assert.DoesNotContain(alias, suggestions);
            Assert.DoesNotContain(alias, help.Split(' ', ',', '\n'));
        }
    }

    [Fact]
    public async Task Old_flag_and_old_variable_select_the_audit_log()
    {
        _harness.Environment.Clear();
        Assert.Equal(2, (await _harness.RunAsync("audit", "list")).Code);
        Assert.Equal(0, (await _harness.RunAsync("audit", "list", "--bootstrap", "kafka:9092")).Code);

        _harness.Environment["GITOPSKAFKA_BOOTSTRAP"] = "kafka:9092";
        Assert.Equal(0, (await _harness.RunAsync("audit", "list")).Code);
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
        var (option, command) = (new ServerAddressOption(), new RootCommand());
        option.AddTo(command);

        var addresses = option.Read(
            command.Parse(["--kafka-bootstrap", entry]),
            GitOpsKafka.Platform.Resources.ResourceKey.Parse("KafkaCluster/streaming/subject")
        );

        Assert.Equal(KeyValuePair.Create(key, "localhost:1"), Assert.Single(addresses));
    }

    private static IEnumerable<Command> Descendants(Command command) =>
        command.Subcommands.SelectMany(Descendants).Prepend(command);

    private RootCommand CreateRoot() =>
        RootCommandFactory.Create(_harness.CreateServices(new CliConsole(TextWriter.Null, TextWriter.Null)));
}
