using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;
using Microsoft.Extensions.Configuration;

namespace GitOpsKafka.Tests.Unit.Clients.Hosting;

public sealed class SwitchTableTests
{
    private static readonly SwitchTable[] Tables =
    [
        ReconcilerSwitches.Table,
        WorkerSwitches.Table,
        WebhookSwitches.Table,
    ];

    [Theory]
    [InlineData("1h30m")]
    [InlineData("01:30:00")]
    public void Duration_keys_accept_both_formats(string text) =>
        Assert.Equal(TimeSpan.FromMinutes(90), Bind(Load($"--Reconciler:RequeueAfter={text}")).RequeueAfter);

    [Fact]
    public void Boolean_flag_needs_no_value()
    {
        var options = Bind(Load("--paused", "--prune", "false", "--reconcile-unmanaged=false"));

        Assert.Equal((true, false, false), (options.Paused, options.Prune, options.ReconcileUnmanaged));
    }

    [Theory]
    [InlineData("option --branch requires a value: --branch BRANCH", "--branch", "--paused")]
    [InlineData("option --Reconciler:Paused requires a value: --Reconciler:Paused=VALUE", "--Reconciler:Paused")]
    [InlineData("unknown option -signers-file; did you mean --signers-file?", "-signers-file", "keys")]
    [InlineData("unknown option --reposotory; did you mean --repository?", "--reposotory", ".")]
    [InlineData("unknown option --repo; did you mean --repository?", "--repo", ".")]
    public void Usage_error_gives_the_remedy(string error, params string[] args) =>
        Assert.Equal(error, ReconcilerSwitches.Table.FindUsageError(args));

    [Fact]
    public async Task Invalid_duration_makes_the_process_exit_with_code_2()
    {
        var code = await ProcessEntry.RunAsync(ReconcilerSwitches.Table, [], () =>
        {
            Bind(Load("--Reconciler:ResyncInterval=soon"));
            throw new NotSupportedException("the invalid duration was accepted");
        });

        Assert.Equal(2, code);
    }

    [Fact]
    public void Missing_required_option_is_reported_with_its_flag_and_variable() =>
        Assert.Contains(
            new GitSourceOptionsValidator()
                .Validate(null, new GitSourceOptions())
                .Failures!.Select(failure => ReconcilerSwitches.Table.WithRemedy(typeof(GitSourceOptions), failure)),
            failure => failure.EndsWith("is required. Set --repository or Git__Url.", StringComparison.Ordinal)
        );

    [Fact]
    public void Help_of_every_process_fits_in_120_columns() =>
        Assert.All(Tables.SelectMany(table => table.Help.Split('\n')), line =>
            Assert.True(line.Length <= 120 && line == line.TrimEnd(), line)
        );

    [Fact]
    public void Help_lists_the_common_options_first() => Assert.All(Tables, table =>
        {
            var common = table.Help.Split("Other options:")[0];

            Assert.NotEmpty(table.Common);
            Assert.All(table.Common, name => Assert.Contains($"\n  {name} ", common, StringComparison.Ordinal));
            Assert.DoesNotContain("--kubeconfig", common, StringComparison.Ordinal);
        });

    private static ReconcilerOptions Bind(ConfigurationManager configuration) =>
        configuration.GetSection(ReconcilerOptions.Section).Get<ReconcilerOptions>()!;

    private static ConfigurationManager Load(params string[] args)
    {
        var configuration = new ConfigurationManager();
        configuration.AddProcessSettings(args, ReconcilerSwitches.Table);
        return configuration;
    }
}
