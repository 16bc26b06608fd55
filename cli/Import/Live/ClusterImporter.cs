using System.Diagnostics;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// Converts the connection of an import to an ExternalKafkaCluster that references Secrets, and lists the commands that
/// create those Secrets. Not thread-safe.
/// </summary>
internal sealed class ClusterImporter(ImportScope scope, ClientFiles files, ImportResult result)
{
    private readonly SecretSteps _secrets = new(scope.Namespace, result.NextSteps);

    /// <summary>Returns the managed service whose domain the first bootstrap server has.</summary>
    public static KafkaProvider DetectProvider(string bootstrapServers) =>
        bootstrapServers.Split(':')[0].ToLowerInvariant().Split('.') switch
        {
            [.., "kafka-serverless", _, "amazonaws", "com"] => KafkaProvider.AmazonMSKServerless,
            [.., "kafka", _, "amazonaws", "com"] => KafkaProvider.AmazonMSK,
            [.., "confluent", "cloud"] => KafkaProvider.ConfluentCloud,
            [.., "aivencloud", "com"] => KafkaProvider.Aiven,
            [.., "cloud", "redpanda", "com"] => KafkaProvider.Redpanda,
            _ => KafkaProvider.Generic,
        };

    public void Add(ResolvedConnection connection, string clusterId, KafkaProvider provider)
    {
        var spec = new ExternalKafkaClusterSpec
        {
            Connection = new KafkaConnectionSpec
            {
                BootstrapServers = connection.BootstrapServers,
                Tls = connection.Tls is { } tls ? ConvertTls(tls) : null,
                Authentication = AcceptCleartext(ConvertAuthentication(connection), connection),
            },
            ClusterId = clusterId.Length > 0 ? clusterId : null,
            Mode = scope.Mode,
            Provider = provider,
            DeletionDelay = DeletionDelays.Recommended,
        };
        var json = JsonSerializer.SerializeToNode(spec, ResourceJson.Options)!.AsObject();
        result.Manifests.Add(new ImportedManifest(ExternalKafkaCluster.KindName, scope.Namespace, scope.Name, json));
        if (provider == KafkaProvider.ConfluentCloud)
        {
            result.NextSteps.Add(
                new NextStep(
                    "An API key does not reveal its account. Before you set mode: Manage, set spec.principal of the "
                        + "cluster to that account, such as User:sa-1a2b3c, so that its own ACLs are protected."
                )
            );
        }

        if (connection is { Sasl: not null, Tls.CertificatePem: not null })
            Omit("client certificate", "a cluster resource uses either SASL or mTLS; use a listener that requires one");
    }

    /// <summary>The client properties have selected <c>SASL_PLAINTEXT</c> by its name.</summary>
    private static KafkaAuthenticationSpec? AcceptCleartext(
        KafkaAuthenticationSpec? authentication,
        ResolvedConnection connection
    ) =>
        authentication is null
        || connection.Tls is not null
        || CleartextCredentials.AreLoopback(connection.BootstrapServers)
            ? authentication
            : authentication with
            {
                AllowCleartext = true,
            };

    private ConnectionTlsSpec ConvertTls(TlsSettings tls)
    {
        if (!tls.VerifiesCertificate || !tls.VerifiesHostName)
        {
            Omit(
                "disabled TLS verification",
                "GitOpsKafka always verifies the brokers' certificates and names; if the certificates lack the "
                    + "brokers' addresses, pass a name that all of them have with --tls-server-name"
            );
        }

        return new ConnectionTlsSpec
        {
            CaSecretRef = tls.CaPem is null ? null : _secrets.AddCa($"{scope.Name}-ca", "the brokers", files.Ca),
            ServerName = tls.ServerName,
        };
    }

    private KafkaAuthenticationSpec? ConvertAuthentication(ResolvedConnection connection)
    {
        var secret = $"{scope.Name}-credentials";
        return connection switch
        {
            { Sasl: SaslSettings.UserPassword login } => new KafkaAuthenticationSpec
            {
                Type = TypeOf(login),
                SecretRef = _secrets.AddLogin(secret, login.User),
            },
            { Sasl: SaslSettings.OAuth client } => ConvertOAuth(client, secret),
            { Sasl: SaslSettings.AwsIam iam } => ConvertIam(iam, secret),
            { Tls.CertificatePem: not null } => new KafkaAuthenticationSpec
            {
                Type = KafkaAuthenticationType.Mtls,
                SecretRef = _secrets.AddClientCertificate(secret, files.Certificate, files.Key),
            },
            _ => null,
        };
    }

    private static KafkaAuthenticationType TypeOf(SaslSettings.UserPassword login) =>
        login.Mechanism switch
        {
            SaslSettings.Plain => KafkaAuthenticationType.Plain,
            SaslSettings.ScramSha256 => KafkaAuthenticationType.ScramSha256,
            SaslSettings.ScramSha512 => KafkaAuthenticationType.ScramSha512,
            _ => throw new UnreachableException(),
        };

    private KafkaAuthenticationSpec ConvertOAuth(SaslSettings.OAuth client, string secret)
    {
        var endpoint = client.TokenEndpoint.GetComponents(UriComponents.HttpRequestUrl, UriFormat.UriEscaped);
        if (SuspectedSecrets.Contain("url", endpoint))
        {
            endpoint = endpoint.Split('?')[0];
            Omit("query of the token endpoint", "it may contain a secret");
        }

        var extensions = client
            .Extensions.Values.Where(extension => !SuspectedSecrets.Contain(extension.Key, extension.Value))
            .ToDictionary(StringComparer.Ordinal);
        foreach (var name in client.Extensions.Values.Keys.Where(name => !extensions.ContainsKey(name)))
            Omit($"SASL extension {name}", "it may contain a secret");
        return new KafkaAuthenticationSpec
        {
            Type = KafkaAuthenticationType.OAuth,
            SecretRef = _secrets.AddCredentials(
                secret,
                (ConnectionSecrets.ClientSecretKey, "client secret"),
                (ConnectionSecrets.ClientIdKey, client.ClientId)
            ),
            Oauth = new OAuthClientSpec
            {
                TokenEndpoint = endpoint,
                Scope = client.Scope,
                Audience = client.Audience,
                Extensions = extensions,
                CaSecretRef = client.CaPem is null
                    ? null
                    : _secrets.AddCa($"{scope.Name}-oauth-ca", "the token endpoint", files.OAuthCa),
            },
        };
    }

    private KafkaAuthenticationSpec ConvertIam(SaslSettings.AwsIam iam, string secret)
    {
        // Temporary keys would expire soon after they were stored.
        var keys = iam.Keys is { SessionToken: null } ? iam.Keys : null;
        if (keys is null)
        {
            result.NextSteps.Add(
                new NextStep(
                    "Give the reconciler and the worker an IAM role for the cluster, and add the namespace "
                        + $"{scope.Namespace} to their setting Kafka:AmbientIdentityNamespaces."
                )
            );
        }

        return new KafkaAuthenticationSpec
        {
            Type = KafkaAuthenticationType.AwsMskIam,
            Aws = new AwsIamSpec { Region = iam.Region },
            SecretRef = keys is null
                ? null
                : _secrets.AddCredentials(
                    secret,
                    (ConnectionSecrets.SecretAccessKeyKey, "secret access key"),
                    (ConnectionSecrets.AccessKeyIdKey, keys.AccessKeyId)
                ),
        };
    }

    private void Omit(string field, string reason) => result.Omissions.Add(new Omission("connection", field, reason));
}
