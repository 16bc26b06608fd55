using GitOpsKafka.Clients.Kafka.Connections;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Connections;

/// <summary>Tests the properties files of Java clients and of librdkafka clients.</summary>
public sealed class ClientPropertiesTests : IDisposable
{
    private const string Sasl = "bootstrap.servers=kafka:9093\nsecurity.protocol=SASL_SSL\n";
    private const string Plain = Sasl + "sasl.mechanism=PLAIN\n";
    private const string OAuth = Sasl + "sasl.mechanism=OAUTHBEARER\n";
    private const string Endpoint = "sasl.oauthbearer.token.endpoint.url=https://login.example.com/token\n";

    private readonly TempFolder _folder = new("properties");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("sasl.username=anna\nsasl.password=a\\b #c\\", "a\\b #c\\")]
    [InlineData("sasl.jaas.config=a.B required username='anna' password='a\"b; c=d';", "a\"b; c=d")]
    [InlineData("sasl.jaas.config = a.B required \\\r\n  username=\"anna\" \\\r\n  password=\"p\\u20ac\" ; ", "p€")]
    [InlineData("sasl.jaas.config: a.B REQUIRED username=anna password=\"a\\\\\\\\b\\\\\"c\";", "a\\b\"c")]
    public void Password_is_read_as_its_client_reads_it(string text, string password) =>
        Assert.Equal(
            new SaslSettings.UserPassword("PLAIN", "anna", new SensitiveText(password)),
            Resolve(Plain + text).Sasl
        );

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("iso-8859-1")]
    public void File_may_have_the_encoding_of_any_common_editor(string name)
    {
        var file = _folder.File("client.properties");
        File.WriteAllText(file, "sasl.password=grün\r\n# a comment\r\n", Encoding.GetEncoding(name));

        Assert.Equal(KeyValuePair.Create("sasl.password", "grün"), Assert.Single(ClientPropertiesFile.Read(file)));
    }

    [Theory]
    [InlineData(
        Endpoint
            + "sasl.oauthbearer.method=oidc\nsasl.oauthbearer.client.id=anna\nsasl.oauthbearer.client.secret=pencil\n"
            + "sasl.oauthbearer.scope=kafka\nsasl.oauthbearer.extensions=logicalCluster=lkc-1"
    )]
    [InlineData(
        Endpoint
            + "sasl.jaas.config=a.B required clientId='anna' clientSecret='pencil' scope='kafka' "
            + "extension_logicalCluster='lkc-1';"
    )]
    [InlineData(
        "sasl.jaas.config=a.B required oauth.client.id='anna' oauth.client.secret='pencil' oauth.scope='kafka' "
            + "oauth.token.endpoint.uri='https://login.example.com/token' extension_logicalCluster='lkc-1';"
    )]
    public void OAuth_client_is_read_in_each_spelling(string text)
    {
        var expected = new SaslSettings.OAuth(
            new Uri("https://login.example.com/token"),
            "anna",
            new SensitiveText("pencil")
        )
        {
            Scope = "kafka",
            Extensions = new([new("logicalCluster", "lkc-1")]),
        };

        Assert.Equal(expected, Resolve(OAuth + text).Sasl);
    }

    [Theory]
    [InlineData("sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;")]
    [InlineData(
        "sasl.mechanism=OAUTHBEARER\n"
            + "sasl.login.callback.handler.class=software.amazon.msk.auth.iam.IAMOAuthBearerLoginCallbackHandler"
    )]
    public void MSK_region_comes_from_the_host_name(string text) =>
        Assert.Equal(
            new SaslSettings.AwsIam("eu-west-1", Keys: null),
            Resolve($"{Sasl}{text}\nbootstrap.servers=b-1.orders.abc.c2.kafka.eu-west-1.amazonaws.com:9098").Sasl
        );

    [Theory]
    [InlineData("", true)]
    [InlineData("ssl.endpoint.identification.algorithm=https", true)]
    [InlineData("ssl.endpoint.identification.algorithm=", false)]
    [InlineData("ssl.endpoint.identification.algorithm=none", false)]
    public void Host_name_is_verified_unless_the_file_turns_that_off(string text, bool isVerified) =>
        Assert.Equal(
            new ResolvedConnection("a:1,b:2", new TlsSettings { VerifiesHostName = isVerified }),
            Resolve($"bootstrap.servers=SSL://a:1, b:2\nsecurity.protocol=SSL \n{text}")
        );

    [Theory]
    [InlineData("security.protocol=SSL", "bootstrap.servers is not set")]
    [InlineData("bootstrap.servers=kafka", "must have the form HOST:PORT")]
    [InlineData(Sasl + "security.protocol=TLS", "use plaintext, ssl, sasl_plaintext or sasl_ssl")]
    [InlineData(Sasl + "sasl.mechanism=GSSAPI", "sasl.mechanism is \"GSSAPI\"")]
    [InlineData(Plain + "sasl.password=pencil", "SASL needs credentials")]
    [InlineData(Plain + "sasl.jaas.config=a.B required password=\"pencil;", "sasl.jaas.config is malformed")]
    [InlineData(Plain + "ssl.keystore.password=pencil\\user", "client.properties:4: \\u must be followed")]
    [InlineData(Plain + "config.providers=env\nsasl.jaas.config=${env:JAAS}", "refers to a config provider")]
    [InlineData(OAuth + "sasl.oauthbearer.client.secret=pencil", "set sasl.oauthbearer.token.endpoint.url")]
    [InlineData(OAuth + Endpoint, "needs client credentials")]
    [InlineData(Sasl + "sasl.mechanism=AWS_MSK_IAM", "set aws.region")]
    [InlineData(Sasl + "sasl.mechanism=AWS_MSK_IAM\nsasl.jaas.config=a.B required awsRoleArn='arn';", "AWS_PROFILE")]
    [InlineData(
        Sasl + "security.protocol=SSL\nssl.truststore.location=/missing.jks",
        "cannot read ssl.truststore.location"
    )]
    [InlineData(Sasl + "security.protocol=SSL\nssl.ca.pem=pencil", "ssl.ca.pem contains no certificate")]
    [InlineData(Sasl + "security.protocol=SSL\nssl.key.pem=pencil", "the private key has no certificate")]
    public void Problem_is_reported_without_the_password(string text, string message)
    {
        var failure = Assert.Throws<ConnectionException>(() => Resolve(text));

        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("pencil", failure.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Truncated_keystore_is_an_error()
    {
        File.WriteAllBytes(_folder.File("ca.jks"), Convert.FromHexString("FEEDFEED000000020000000100000001FFFF"));

        var failure = Assert.Throws<ConnectionException>(() =>
            Resolve($"{Sasl}security.protocol=SSL\nssl.truststore.location={_folder.File("ca.jks")}")
        );

        Assert.Contains("The file is truncated", failure.Message, StringComparison.Ordinal);
    }

    private static ResolvedConnection Resolve(string text) =>
        ClientPropertiesResolver.Resolve(ClientPropertiesFile.Parse(text, "client.properties"));
}
