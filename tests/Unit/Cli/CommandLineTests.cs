using System.CommandLine;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Commands;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Queries;
using k8s.Exceptions;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class CommandLineTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData(
        "Argument 'xml' not recognized. Must be one of: 'table' 'wide' 'json' 'yaml' 'name' 'text'",
        "get",
        "get",
        "-o",
        "xml"
    )]
    [InlineData("Unrecognized command or argument 'all'.", "version", "version", "all")]
    [InlineData("a command is required: list, show, state, verify, follow, export", "audit", "audit")]
    [InlineData("NAME is required. The name of the KafkaCluster.", "rebalance plan", "rebalance", "plan")]
    [InlineData("unknown command lst; did you mean list?", "audit", "audit", "lst", "--open")]
    [InlineData("unknown option --stict; did you mean --strict?", "validate", "validate", "--stict")]
    [InlineData(
        "unknown option --dran; did you mean --drain?",
        "rebalance plan",
        "rebalance",
        "plan",
        "--dran",
        "3",
        "orders"
    )]
    [InlineData(
        "unknown option --boostrap; did you mean --bootstrap-servers?",
        "audit list",
        "audit",
        "list",
        "--boostrap",
        "kafka:9092"
    )]
    [InlineData(
        "unknown option --boostrap; did you mean --bootstrap-servers?",
        "audit list",
        "audit",
        "list",
        "--boostrap=kafka:9092"
    )]
    public async Task Usage_error_is_one_line_followed_by_the_help_command(
        string error,
        string command,
        params string[] args
    )
    {
        var result = await _harness.RunAsync(args);

        Assert.Equal(
            (2, "", $"error: {error}\nSee 'gitopskafka {command} --help' for usage.\n"),
            (result.Code, result.Output, result.Error)
        );
    }

    [Fact]
    public async Task Path_is_never_treated_as_a_help_option() =>
        Assert.StartsWith(
            "error: /?: no such file or directory\n",
            (await _harness.RunAsync("validate", "/?")).Error,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Argument_after_a_double_dash_is_a_file_name() =>
        Assert.StartsWith(
            "error: --strict: no such file or directory\n",
            (await _harness.RunAsync("validate", "--", "--strict")).Error,
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Help_of_every_command_shows_examples_and_exit_codes()
    {
        foreach (
            var command in SubcommandPaths(
                RootCommandFactory.Create(_harness.CreateServices(new CliConsole(TextWriter.Null, TextWriter.Null)))
            )
        )
        {
            var result = await _harness.RunAsync([.. command, "--help"]);

            Assert.Equal((0, ""), (result.Code, result.Error));
            Assert.Contains("Examples:\n  ", result.Output, StringComparison.Ordinal);
            Assert.Contains("Exit codes:\n  ", result.Output, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Help_of_a_command_with_many_options_lists_the_common_ones_first()
    {
        var help = (await _harness.RunAsync("run", "--help")).Output;

        var groups = help.Split("\nOther options:\n");
        Assert.Contains("Common options:\n  --repository ", groups[0], StringComparison.Ordinal);
        Assert.Contains("\n  --health-interval ", groups[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_arguments_show_the_help() =>
        Assert.Contains("audit", (await _harness.RunAsync()).Output, StringComparison.Ordinal);

    [Fact]
    public async Task Verbose_prints_the_stack_trace()
    {
        Assert.DoesNotContain("   at ", (await _harness.RunAsync("plan", "gone")).Error, StringComparison.Ordinal);
        Assert.Contains(
            "   at ",
            (await _harness.RunAsync("plan", "gone", "--verbose")).Error,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("--kubeconfig", "get")]
    [InlineData("--kubeconfig", "demo", "--cluster")]
    [InlineData("--heads", "audit", "verify")]
    [InlineData("--file", "audit", "list")]
    public async Task Missing_file_is_reported_with_its_option_and_path(string option, params string[] command)
    {
        var result = await _harness.RunAsync([.. command, option, "gone"]);

        Assert.Equal(
            (2, $"error: {option} {Path.Combine(_harness.Folder, "gone")}: no such file\n"),
            (result.Code, result.Error)
        );
    }

    [Fact]
    public void Unusable_kubeconfig_is_reported_with_a_remedy() =>
        Assert.Equal(
            "failed to load the kubeconfig: it has no contexts; check KUBECONFIG, --kubeconfig and --context",
            FailureMessages.Describe(new KubeConfigException("it has no contexts."))
        );

    [Fact]
    public async Task Generate_writes_the_crds_and_check_reports_differences()
    {
        Assert.Equal(
            (1, string.Concat(CrdFiles.All().Select(file => $"missing: {file.Path}\n"))),
            CodeAndOutput(await _harness.RunAsync("generate", "--check"))
        );
        Assert.Equal((0, ""), CodeAndOutput(await _harness.RunAsync("generate")));
        Assert.Equal((0, ""), CodeAndOutput(await _harness.RunAsync("generate", "--check")));

        _harness.Write(
            "manifests/crds/gitopskafka.io_kafkatopics.yaml",
            _harness.Read("manifests/crds/gitopskafka.io_kafkatopics.yaml") + "# edited\n"
        );

        Assert.Equal(
            (1, "differs: manifests/crds/gitopskafka.io_kafkatopics.yaml\n"),
            CodeAndOutput(await _harness.RunAsync("generate", "--check"))
        );
    }

    [Fact]
    public async Task Rules_explains_a_rule_by_id()
    {
        const string PartitionRule =
            "KT-08  The partition count cannot decrease\n  Kafka cannot remove partitions from a topic.\n"
            + "  error (checked on update, for KafkaTopic)\n  also enforced without the webhook, by an admission "
            + "policy\n";
        const string SuperUserRule =
            "KC-103  Super user names have no User: prefix or semicolon\n"
            + "  GitOpsKafka adds the prefix and joins the names with semicolons, "
            + "so super.users would list the wrong principals.\n"
            + "  error (checked on create and update, for KafkaCluster)\n"
            + "  also enforced without the webhook, by an admission policy\n";
        Assert.Equal((0, PartitionRule), CodeAndOutput(await _harness.RunAsync("rules", "kt-08")));
        Assert.Equal((0, SuperUserRule), CodeAndOutput(await _harness.RunAsync("rules", "KC-103")));
        Assert.Contains(
            "\n  warning; error with the production profile (checked on create and update, for KafkaCluster)\n",
            (await _harness.RunAsync("rules", "KC-016")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Rules_lists_the_rules_and_fails_on_an_unknown_id()
    {
        Assert.Contains("KT-08", (await _harness.RunAsync("rules")).Output, StringComparison.Ordinal);
        Assert.Contains(
            "KT-08",
            JsonElement
                .Parse((await _harness.RunAsync("rules", "-o", "json")).Output)
                .EnumerateArray()
                .Select(rule => rule.GetProperty("id").GetString())
        );
        Assert.Equal(1, (await _harness.RunAsync("rules", "KT-99")).Code);
    }

    [Theory]
    [InlineData("bash")]
    [InlineData("zsh")]
    [InlineData("fish")]
    public async Task Completion_script_requests_suggestions_from_the_cli(string shell) =>
        Assert.Contains("[suggest:", (await _harness.RunAsync("completion", shell)).Output, StringComparison.Ordinal);

    [Fact]
    public async Task Suggestions_include_commands_and_option_values()
    {
        Assert.Contains("validate\n", (await _harness.RunAsync("[suggest:3]", "val")).Output, StringComparison.Ordinal);
        Assert.Contains(
            "sarif\n",
            (await _harness.RunAsync("[suggest:12]", "validate -o ")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Version_prints_the_api_version() =>
        Assert.Contains(
            "gitopskafka.io/v1alpha1",
            (await _harness.RunAsync("version")).Output,
            StringComparison.Ordinal
        );

    [Fact]
    public void Colors_never_change_the_text()
    {
        using var output = new StringWriter();
        new CliConsole(output, TextWriter.Null, isOutputColored: true).Write(
            StyledLine.Of(("  + create  ", Tone.Success), ("[KT-08] " + new string('x', 300), Tone.Plain))
        );

        var text = System.Text.RegularExpressions.Regex.Replace(output.ToString(), "\e\\[[0-9;]*m", "");

        Assert.Contains('\e', output.ToString());
        Assert.Equal("  + create  [KT-08] " + new string('x', 300) + "\n", text);
    }

    [Theory]
    [InlineData(0.2, "0.2s")]
    [InlineData(45, "45s")]
    [InlineData(195, "3m15s")]
    [InlineData(7_200, "120m")]
    [InlineData(11_520, "3h12m")]
    [InlineData(432_000, "5d")]
    public void Durations_are_formatted_compactly(double seconds, string text) =>
        Assert.Equal(text, Durations.Format(TimeSpan.FromSeconds(seconds)));

    [Fact]
    public void Kinds_are_parsed_by_name_and_short_name() =>
        Assert.Equal(
            ["kafkatopics", "kafkaclusters"],
            KindNames.Parse("KafkaTopic,gkc").Select(kind => kind.Type.Plural)
        );

    /// <summary>Returns the command-line words of every subcommand, recursively.</summary>
    private static IEnumerable<string[]> SubcommandPaths(Command command, params string[] words) =>
        command.Subcommands.SelectMany(subcommand =>
            SubcommandPaths(subcommand, [.. words, subcommand.Name]).Prepend([.. words, subcommand.Name])
        );

    private static (int Code, string Output) CodeAndOutput(CliResult result) => (result.Code, result.Output);
}
