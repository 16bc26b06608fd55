using System.Collections;
using System.Reflection;
using GitOpsKafka.Backup.Hosting;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Run.Commands;
using GitOpsKafka.Cli.Usage;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Reconciler;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Tests.Unit.Docs;
using GitOpsKafka.Ui.Hosting;
using GitOpsKafka.Webhook;
using GitOpsKafka.Worker;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>
/// Tests that <c>run</c> reads what the processes read. The keys are generated from the options, and no host is
/// started.
/// </summary>
public sealed class RunSettingsTests : IDisposable
{
    private static readonly SwitchTable[] Tables = [ReconcilerSwitches.Table, WorkerSwitches.Table];

    private static readonly (string Name, Type Options)[] Sections =
    [
        .. Tables.SelectMany(table => table.Sections).Distinct(),
        (ConsoleLinkOptions.Section, typeof(ConsoleLinkOptions)),
    ];

    private readonly CliHarness _cli = new();
    private readonly StringWriter _errors = new();

    public void Dispose()
    {
        _cli.Dispose();
        _errors.Dispose();
    }

    [Fact]
    public async Task Tables_list_every_key_that_the_binder_reads_in_a_process()
    {
        SwitchTable[] tables = [.. Tables, WebhookSwitches.Table, ConsoleSwitches.Table, BackupSwitches.Table];
        var read = (await ProcessInventory.GetAsync()).Keys.ToLookup(key => key.Program, key => key.Key);

        Assert.All(tables, table =>
        {
            var listed = new ConfigurationKeys(table).Types.Keys.Select(key =>
                string.Join(':', key.Split(':').Take(2))
            );
            Assert.NotEmpty(read[table.Program]);
            Assert.Empty(read[table.Program].Except(listed));
        });
    }

    [Theory]
    [InlineData("environment")]
    [InlineData("appsettings.json")]
    [InlineData("--set")]
    [InlineData("--settings-directory")]
    public async Task Every_key_reaches_the_options_of_its_component(string source)
    {
        _cli.Environment.Clear();
        var values = Sections
            .SelectMany(section => OtherValues(section.Name, Activator.CreateInstance(section.Options)!))
            .ToDictionary();
        var expected = new ConfigurationBuilder().AddInMemoryCollection(values).Build();

        await using var settings = Read(Provide(source, values));
        await using var host = RunHost.Build(settings, isVerbose: false);

        Assert.Contains("Git:SignersFile", values.Keys);
        Assert.All(Sections, section =>
            Assert.Equal(
                JsonSerializer.Serialize(expected.GetSection(section.Name).Get(section.Options)),
                JsonSerializer.Serialize(Bound(host.Services, section.Options))
            )
        );
    }

    [Fact]
    public Task Every_flag_of_the_processes_sets_its_key() =>
        Assert.AllAsync(Tables.SelectMany(table => table.All), async flag =>
        {
            var value = flag.ValueName switch
            {
                null => "False",
                "DURATION" => "00:00:07",
                "FILE" or "DIR" or "URL" => _cli.Folder,
                "YAML" => "{}",
                _ => "seven",
            };
            await using var settings = Read($"{(flag.Name == "--name" ? "--worker-name" : flag.Name)}={value}");
            using var configuration = new ConfigurationManager();
            settings.AddTo(configuration);

            Assert.Equal(value, configuration[flag.Setting]);
        });

    [Fact]
    public async Task Sources_have_the_documented_precedence()
    {
        _cli.Write("appsettings.json", """{"Git": {"PollInterval": "2m", "Name": "json"}}""");
        _cli.Write("settings/Git__Path", "directory");
        _cli.Environment["Git__Name"] = "environment";
        _cli.Environment["Git__Branch"] = "environment";
        _cli.Environment["Reconciler__ResyncInterval"] = "7s";
        _cli.Environment["Kubernetes__Namespace"] = "shop";
        string[] keys = ["Git:PollInterval", "Git:Name", "Git:Branch", "Git:Path", "Reconciler:ResyncInterval"];

        await using var settings = Read(
            "--repository=.",
            "--settings-file=appsettings.json",
            "--branch=flag",
            "--path=flag",
            "--settings-directory=settings",
            "-A"
        );
        using var configuration = new ConfigurationManager();
        settings.AddTo(configuration);

        Assert.Equal(["2m", "environment", "flag", "directory", "7s"], keys.Select(key => configuration[key]));
        Assert.Null(configuration["Kubernetes:Namespace"]);
    }

    [Theory]
    [InlineData("Git__SignerFile", "Git:SignerFile; did you mean Git:SignersFile (Git__SignersFile)?")]
    [InlineData("Reconcilor__Paused", "did you mean Reconciler:Paused")]
    [InlineData("HealthChecks__VoterLag", "did you mean HealthChecks:MaxVoterLag")]
    [InlineData("Git__RequireSignedCommits", "unknown configuration key Git:RequireSignedCommits; ")]
    [InlineData("Reconciler__Tick", "Reconciler:Tick; see 'gitopskafka docs reference/configuration.md'")]
    public async Task Unknown_key_is_an_error(string variable, string expected)
    {
        _cli.Environment[variable] = "hunter2";
        await using var settings = Read("--repository=.");
        await using var host = RunHost.Build(settings, isVerbose: false);

        var error = Assert.Throws<OptionsValidationException>(() => RunHost.CheckSettings(host));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Processes_can_share_an_environment_with_all_their_keys()
    {
        SwitchTable[] tables = [.. Tables, WebhookSwitches.Table, ConsoleSwitches.Table, BackupSwitches.Table];
        var shared = new ConfigurationBuilder()
            .AddInMemoryCollection(new ConfigurationKeys(tables).Types.ToDictionary(key => key.Key, string? (_) => "1"))
            .Build();

        Assert.All(tables, table => Assert.Empty(new ConfigurationKeys(table).FindUnknown(shared)));
    }

    [Theory]
    [InlineData("GIT_SIGNERS_FILE", "did you mean Git:SignersFile")]
    [InlineData("Git__SignersFile", "set spec.signers of each GitSource")]
    [InlineData("Reconciler__MaximumDeletes", "set spec.maximumDeletes of each GitSource")]
    [InlineData("AuditCheckpoints__Interval", "nothing is signed without EventCluster:Namespace")]
    [InlineData("RECONCILER__PAUSED", null)]
    [InlineData("Bus__Kafka__sasl.password", null)]
    [InlineData("Oidc__ClientId", null)]
    [InlineData("KUBERNETES_PORT", null)]
    [InlineData("GITOPSKAFKA_WEBHOOK_PORT_443_TCP", null)]
    public async Task Key_without_an_effect_gets_a_warning(string variable, string? warning)
    {
        _cli.Environment[variable] = "hunter2";

        await using var settings = Read("--set", "Reconciler:GitSourcesOnly=true");
        await using var host = RunHost.Build(settings, isVerbose: false);

        var warnings = string.Join('\n', RunHost.CheckSettings(host));
        Assert.True(warning is null ? warnings is "" : warnings.Contains(warning, StringComparison.Ordinal), warnings);
        Assert.DoesNotContain("hunter2", warnings, StringComparison.Ordinal);
    }

    [Fact]
    public async Task File_in_the_repository_configures_nothing_and_gets_a_warning()
    {
        _cli.Write("appsettings.json", """{"Git": {"ToolPath": "tools"}}""");
        using var configuration = new ConfigurationManager();
        configuration.AddJsonFile(Path.Combine(_cli.Folder, "appsettings.json"));

        await using var settings = Read("--repository=.");
        settings.AddTo(configuration);

        Assert.Null(configuration["Git:ToolPath"]);
        Assert.Contains("add --settings-file appsettings.json", _errors.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Key_of_another_process_is_an_error_only_on_the_command_line()
    {
        using var configuration = new ConfigurationManager();
        configuration.AddInMemoryCollection([new("Git:SignersFile", "keys")]);
        configuration.AddProcessSettings(
            ["--Reconciler:Paused=true", "--Logging:LogLevel:Default=Debug"],
            WorkerSwitches.Table
        );

        var errors = new ConfigurationKeys(WorkerSwitches.Table).FindUnknown(configuration);

        Assert.StartsWith(
            "unknown configuration key Reconciler:Paused;",
            Assert.Single(errors),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Audit_log_continues_after_a_restart_and_belongs_to_one_process()
    {
        _cli.Environment.Clear();
        for (var run = 1; run <= 2; run++)
        {
            await using var settings = Read("--repository=.", "--spool-directory=spool");
            var bus = settings.EmbeddedTopic!;
            using var producer = new BusClientFactory(bus, NullLogger.Instance).CreateProducer(false, _ => { });
            await producer.ProduceAsync(bus.Topic, new() { Key = "orders", Value = [(byte)run] });

            var records = await new AuditLogReader(bus, NullLogger<AuditLogReader>.Instance)
                .ReadAsync(new AuditLogStart.Beginning(), follow: false, CancellationToken.None)
                .ToListAsync();

            Assert.Equal(Enumerable.Range(1, run), records.Select(record => (int)record.Bytes.Span[0]));
            var conflict = Assert.Throws<CommandException>(() => Read("--repository=.", "--spool-directory=spool"));
            Assert.EndsWith("--spool-directory of its own", conflict.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Embedded_event_topic_has_the_given_name_and_requires_its_password()
    {
        _cli.Environment.Clear();
        await using var settings = Read("--repository=.", "--spool-directory=spool", "--topic=audit");
        using var configuration = new ConfigurationManager();
        settings.AddTo(configuration);
        var bus = configuration.GetSection("Bus").Get<BusOptions>()!;

        Assert.Equal("audit", bus.Topic);
        Assert.Equal(4, await CountPartitionsAsync());
        bus.Kafka.Clear();
        bus.RequestTimeout = TimeSpan.FromMilliseconds(500);
        await Assert.ThrowsAnyAsync<Confluent.Kafka.KafkaException>(CountPartitionsAsync);

        async Task<int> CountPartitionsAsync()
        {
            var reader = new AuditLogReader(bus, NullLogger<AuditLogReader>.Instance);
            return (await reader.GetEndOffsetsAsync(CancellationToken.None)).Count;
        }
    }

    /// <summary>Returns a value for each key that differs from its default.</summary>
    private static IEnumerable<KeyValuePair<string, string?>> OtherValues(string section, object defaults) =>
        defaults
            .GetType()
            .GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .SelectMany(property =>
            {
                var key = $"{section}:{property.Name}";
                return property.GetValue(defaults) switch
                {
                    bool isSet => [new(key, $"{!isSet}")],
                    TimeSpan => [new(key, "77s")],
                    null or string or ValueType => [new(key, "77")],
                    IEnumerable => [new($"{key}:0", "77")],
                    var nested => OtherValues(key, nested),
                };
            });

    private static object? Bound(IServiceProvider services, Type options)
    {
        Func<IServiceProvider, object> create = CreateUnvalidated<object>;
        return create.Method.GetGenericMethodDefinition().MakeGenericMethod(options).Invoke(null, [services]);
    }

    /// <summary>Skips the validators, because the generated values do not fit together.</summary>
    private static T CreateUnvalidated<T>(IServiceProvider services)
        where T : class =>
        new OptionsFactory<T>(
            services.GetServices<IConfigureOptions<T>>(),
            services.GetServices<IPostConfigureOptions<T>>()
        ).Create(Options.DefaultName);

    /// <summary>Puts the values into a source, and returns the arguments that select it.</summary>
    private string[] Provide(string source, Dictionary<string, string?> values)
    {
        switch (source)
        {
            case "environment":
                foreach (var (key, value) in values)
                    _cli.Environment[ConfigurationKeys.VariableOf(key)] = value!;
                return [];
            case "appsettings.json":
                _cli.Write(source, JsonSerializer.Serialize(values));
                return ["--settings-file", source];
            case "--set":
                return [.. values.SelectMany(pair => new[] { source, $"{pair.Key}={pair.Value}" })];
            default:
                foreach (var (key, value) in values)
                    _cli.Write($"settings/{ConfigurationKeys.VariableOf(key)}", value!);
                return [source, "settings"];
        }
    }

    private RunSettings Read(params string[] arguments)
    {
        var services = _cli.CreateServices(new CliConsole(TextWriter.Null, _errors));
        var command = new ProgramCommand(ProgramCommand.StandaloneName, "");
        var options = new RunOptions(command, services);
        command.Parsed = command.Parse(arguments);
        Assert.Empty(command.Parsed.Errors);
        return RunSettings.Read(options, services);
    }
}
