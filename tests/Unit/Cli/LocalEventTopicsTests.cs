using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Cli.Run.Broker;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests how the commands of a user get the password of an in-memory event topic.</summary>
public sealed class LocalEventTopicsTests : IDisposable
{
    private readonly BusOptions _bus = new() { BootstrapServers = "127.0.0.1:40000" };
    private readonly CliHarness _cli = new();
    private readonly StringWriter _output = new();

    private CliServices Services =>
        _cli.CreateServices(new CliConsole(_output, _output)) with
        {
            BrokerDirectory = Path.Combine(_cli.Folder, "brokers"),
        };

    public void Dispose()
    {
        _cli.Dispose();
        _output.Dispose();
    }

    [Fact]
    public async Task Address_is_enough_for_the_user_who_started_the_broker()
    {
        await using var broker = new EmbeddedBroker(TimeProvider.System, "audit");
        var bus = broker.CreateOptions("unused");
        using var registration = new LocalEventTopics(Services).Register(bus);
        _cli.Environment["GITOPSKAFKA_BOOTSTRAP_SERVERS"] = bus.BootstrapServers;
        var services = Services with { AuditLog = LiveServices.Create().AuditLog };

        var code = await CommandRunner.InvokeAsync(["audit", "list"], services, CancellationToken.None);

        Assert.True(code == 0, _output.ToString());
    }

    [Fact]
    public void Password_is_private_belongs_to_one_address_and_is_deleted()
    {
        var topics = new LocalEventTopics(Services);

        using (topics.Register(_bus))
        {
            Assert.NotNull(topics.FindByAddress("127.0.0.1:40000"));
            Assert.Null(topics.FindByAddress("127.0.0.1:40000,kafka:9092"));
            var file = Assert.Single(ListFiles());
            if (!OperatingSystem.IsWindows())
                Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(file));
        }

        Assert.Empty(ListFiles());
    }

    [Fact]
    public void File_of_a_killed_process_is_ignored_and_deleted_by_the_next_process()
    {
        var topics = new LocalEventTopics(Services);
        using var killed = topics.Register(_bus);
        var file = Assert.Single(ListFiles());
        File.Move(file, Path.Combine(Path.GetDirectoryName(file)!, "2000000000.json"));

        Assert.Null(topics.FindByAddress(_bus.BootstrapServers));
        using var next = topics.Register(_bus);
        Assert.Equal(file, Assert.Single(ListFiles()));
    }

    [Fact]
    public void Unwritable_directory_causes_only_a_warning()
    {
        _cli.Write("brokers", "a file instead of the directory");

        Assert.Null(new LocalEventTopics(Services).Register(_bus));
        Assert.StartsWith("warning: cannot store the password", _output.ToString(), StringComparison.Ordinal);
    }

    private string[] ListFiles() => Directory.GetFiles(_cli.Folder, "*", SearchOption.AllDirectories);
}
