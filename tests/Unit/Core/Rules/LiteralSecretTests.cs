using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Tests.Support.Rules;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class LiteralSecretTests
{
    private const string Jaas = "producer.override.sasl.jaas.config";

    private const string Scram = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    [Theory]
    [InlineData(Jaas, Scram + """ username="${secrets:shop:user}" password="hunter2";""")]
    [InlineData(Jaas, Scram + """ username='shop' password = 'hunter2';""")]
    [InlineData(Jaas, Scram + """ username=shop password=hunter2;""")]
    [InlineData(Jaas, Scram + """ password="${secrets:shop:password}hunter2";""")]
    [InlineData(Jaas, """OAuthBearerLoginModule required clientId="${env:ID}" clientSecret="hunter2";""")]
    [InlineData(Jaas, """PlainLoginModule required user_shop="hunter2";""")]
    [InlineData(Jaas, "hunter2")]
    [InlineData("database.password", "hunter2${secrets:shop:suffix}")]
    [InlineData("database.password", "hunter2${")]
    [InlineData("database.password", "my${secrets:hunter2:key}")]
    [InlineData("aws_secret_access_key", "hunter2")]
    [InlineData("camel.kamelet.aws-s3-sink.secretKey", "hunter2")]
    [InlineData("connection.url", "jdbc:sqlserver://${secrets:shop:host};user=shop; PWD={hunter2}")]
    [InlineData("connection.url", "jdbc:postgresql://db/shop?user=${secrets:shop:user}&sslpassword=hunter2")]
    [InlineData("connection.url", "jdbc:oracle:thin:shop/hunter2@db:1521/orders")]
    [InlineData("connection.url", "jdbc:db2://db:50000/shop:password=hunter2;")]
    [InlineData("connection.string", "host=db user=shop password=hunter2")]
    [InlineData("java.options", "-Xss1m -Djavax.net.ssl.trustStorePassword=hunter2")]
    [InlineData("connection.uri", "redis://:hunter2@cache:6379")]
    [InlineData("azure.connection.string", "Endpoint=sb://shop;SharedAccessKeyName=send;SharedAccessKey=hunter2")]
    [InlineData("keyfile", """{"client_email": "${env:MAIL}", "private_key": "hunter2"}""")]
    [InlineData("ssl.client.pem", "-----BEGIN RSA PRIVATE KEY----- hunter2")]
    [InlineData("http.headers", "Accept:application/json,Authorization: Bearer hunter2")]
    public void Literal_secret_is_denied_and_not_printed(string name, string value)
    {
        var result = Validate(name, value);

        Assert.Contains(result.Denials, violation => violation.RuleId == "CT-04");
        Assert.DoesNotContain(result.Violations, violation =>
            violation.ToString().Contains("hunter2", StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(Jaas, "software.amazon.msk.auth.iam.IAMLoginModule required;")]
    [InlineData(Jaas, """IAMLoginModule required awsRoleArn="arn:aws:iam::1:role/etl" awsStsRegion="eu-west-1";""")]
    [InlineData(Jaas, """Krb5LoginModule required useKeyTab=true storeKey=true keyTab="/etc/etl.keytab";""")]
    [InlineData(Jaas, Scram + """ username="shop" password="${secrets:shop:password}" tokenauth="true";""")]
    [InlineData(Jaas, "${secrets:shop:jaas}")]
    [InlineData("database.password", "${secrets:shop:password}")]
    [InlineData("database.password", "")]
    [InlineData("use.password", "true")]
    [InlineData("basic.auth.user.info", "shop:${secrets:shop:password}")]
    [InlineData("auth.token", "Bearer ${secrets:shop:token}")]
    [InlineData("http.headers", "Authorization: Bearer ${secrets:shop:token}")]
    [InlineData("connection.url", "jdbc:oracle:thin:@//db:1521/orders")]
    [InlineData(
        "connection.url",
        "jdbc:sqlserver://db:${secrets:shop:port};user=etl@shop;password={${secrets:shop:password}}"
    )]
    [InlineData("connection.string", "host=db password=${secrets:shop:password} user=shop")]
    [InlineData("java.options", "-Xss1m -Dhttp.proxyPassword=${secrets:shop:password} -Xmx1g")]
    [InlineData("query", "select id from accounts where user='shop' and password='expired'")]
    [InlineData("query", "select id from accounts where password is null")]
    public void Value_without_a_secret_is_accepted(string name, string value) =>
        Assert.Empty(Validate(name, value).Violations);

    [Fact]
    public void Broker_setting_with_a_password_beside_a_reference_is_denied()
    {
        var cluster = Prod.Set(
            (
                "rlmm.config.remote.log.metadata.common.client.sasl.jaas.config",
                Scram + """ username="${env:USER}" password="hunter2";"""
            )
        );

        Assert.False(RuleSet.Validate(Create(cluster)).IsAllowed);
    }

    [Theory]
    [InlineData("rsm.config.azure.account.key")]
    [InlineData("rsm.config.gcs.credentials.json")]
    public void Likely_secret_of_a_broker_plugin_gets_a_warning_and_is_redacted(string name)
    {
        var result = RuleSet.Validate(Create(Prod.Set((name, "hunter2"))));

        Assert.True(result.IsAllowed);
        Assert.Contains(result.Violations, violation => violation.RuleId == "KC-132");
        Assert.True(SecretSettings.IsSecret(name));
    }

    private static ValidationResult Validate(string name, string value) =>
        RuleSet.Validate(Create(ConnectorSamples.OrdersIn.Set((name, value)), ConnectSamples.Etl, Prod));
}
