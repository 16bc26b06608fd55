using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class BusCredentialsTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly ConfigurationManager _configuration = new();
    private readonly FakeTimeProvider _time = new();

    public void Dispose()
    {
        _configuration.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public void Only_security_properties_are_reloaded()
    {
        Write("Bus__Kafka__sasl.username", "anna");
        Write("Bus__Kafka__sasl.password", "pencil\n");
        var credentials = Create(("sasl.username", "default"), ("linger.ms", "5"));

        File.Delete(Path.Combine(_folder.Path, "Bus__Kafka__sasl.username"));
        Write("Bus__Kafka__sasl.password", "crayon\n");
        Write("Bus__Kafka__acks", "0");

        Assert.Equal(
            new Dictionary<string, string>
            {
                ["sasl.username"] = "default",
                ["sasl.password"] = "crayon",
                ["linger.ms"] = "5",
            },
            credentials.ReadProperties()
        );
    }

    [Theory]
    [InlineData("Bus__Kafka__sasl.password", true)]
    [InlineData("user.crt", true)]
    [InlineData("Bus__Kafka__linger.ms", false)]
    [InlineData("unused.crt", false)]
    public async Task Client_is_stopped_when_its_credentials_change(string file, bool isStopped)
    {
        Write(file, "1");
        var credentials = Create(("ssl.certificate.location", Path.Combine(_folder.Path, "user.crt")));
        using var process = new CancellationTokenSource();
        var session = credentials.RunUntilChangedAsync(
            token => Task.Delay(Timeout.Infinite, token),
            _time,
            process.Token
        );

        Write(file, "2");
        _time.Advance(new BusOptions().CredentialsInterval);
        process.CancelAfter(isStopped ? 60_000 : 200);

        Assert.Equal(isStopped, await Record.ExceptionAsync(() => session) is null);
    }

    [Theory]
    [InlineData("sasl.mechanism=GSSAPI sasl.kerberos.keytab=/etc/keytab")]
    [InlineData(
        "sasl.mechanism=OAUTHBEARER sasl.oauthbearer.method=oidc sasl.oauthbearer.token.endpoint.url=https://login"
    )]
    [InlineData("security.protocol=ssl ssl.keystore.location=/etc/user.p12 ssl.keystore.password=pencil")]
    public void Properties_that_librdkafka_supports_are_passed_unchanged(string text)
    {
        var properties = text.Split(' ').Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => pair[1]);

        var (resolved, security) = Create().Resolve(properties);

        Assert.Equal(properties, resolved);
        Assert.Null(security);
    }

    [Fact]
    public void Clients_share_their_tokens_and_librdkafka_gets_no_AWS_property()
    {
        var properties = new Dictionary<string, string>
        {
            ["bootstrap.servers"] = "kafka:9098",
            ["security.protocol"] = "SASL_SSL",
            ["sasl.mechanism"] = "AWS_MSK_IAM",
            ["aws.region"] = "eu-west-1",
            ["aws.access.key.id"] = "AKIDEXAMPLE",
            ["aws.secret.access.key"] = "pencil",
            ["linger.ms"] = "5",
        };
        var credentials = Create();

        var (resolved, security) = credentials.Resolve(properties);

        Assert.Equal(("OAUTHBEARER", "5"), (resolved["sasl.mechanism"], resolved["linger.ms"]));
        Assert.DoesNotContain(resolved.Keys, name => name.StartsWith("aws.", StringComparison.Ordinal));
        Assert.Same(security, credentials.Resolve(properties).Security);
    }

    private void Write(string file, string text) => File.WriteAllText(Path.Combine(_folder.Path, file), text);

    private BusCredentials Create(params (string Name, string Value)[] properties)
    {
        _configuration.AddInMemoryCollection([
            new(ProcessSettings.DirectoryKey, _folder.Path),
            .. properties.Select(property =>
                KeyValuePair.Create<string, string?>($"Bus:Kafka:{property.Name}", property.Value)
            ),
        ]);
        _configuration.AddKeyPerFile(_folder.Path, optional: false);
        var options = _configuration.GetSection("Bus").Get<BusOptions>() ?? new BusOptions();
        options.ReloadCredentialsFrom(BusServices.KafkaPropertiesReader(_configuration));
        return new BusCredentials(options, NullLogger.Instance);
    }
}
