using GitOpsKafka.Clients.Connect;
using GitOpsKafka.Clients.Http;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>Imports a schema registry and a Connect cluster. It sends only GET requests. Not thread-safe.</summary>
internal sealed class ServiceImport(ImportScope scope, TimeSpan timeout, TimeProvider time, ImportResult result)
{
    private readonly SecretSteps _secrets = new(scope.Namespace, result.NextSteps);

    /// <exception cref="CommandException">The registry could not be read.</exception>
    public Task AddRegistryAsync(ServiceAccess access, CancellationToken cancellationToken) =>
        AddAsync(ExternalSchemaRegistry.KindName, ObjectType.Subject, access, async http =>
            AddSchemas(
                await ExternalRegistry.ExportAsync(
                    http,
                    timeout,
                    subject => scope.Filter.Includes(ObjectType.Subject, subject),
                    cancellationToken
                )
            )
        );

    /// <exception cref="CommandException">The Connect cluster could not be read.</exception>
    public Task AddConnectAsync(ServiceAccess access, CancellationToken cancellationToken) =>
        AddAsync(ExternalKafkaConnect.KindName, ObjectType.Connector, access, async http =>
            new ConnectorImporter(scope, result).Add(
                await ExternalConnect.Create(http, timeout).DescribeConnectorsAsync(cancellationToken)
            )
        );

    private async Task AddAsync(string kind, ObjectType type, ServiceAccess access, Func<ExternalHttpClient, Task> read)
    {
        var spec = new JsonObject
        {
            ["connection"] = JsonSerializer.SerializeToNode(ConvertConnection(access), ResourceJson.Options),
            ["mode"] = Print.EnumValue(scope.Mode),
            ["deletionDelay"] = DeletionDelays.Recommended,
        };
        result.Manifests.Add(new ImportedManifest(kind, scope.Namespace, scope.Name, spec));
        if (!scope.Filter.MayInclude(type))
            return;
        try
        {
            using var http = new ExternalHttpClient(access.Connection, time);
            await read(http);
        }
        catch (ServerApiException failure)
        {
            throw new CommandException(
                $"failed to read {access.Server}: {failure.Message.TrimEnd('.')}; check --{access.Prefix}-url, the "
                    + "certificates and the credentials",
                failure
            );
        }
    }

    private HttpConnectionSpec ConvertConnection(ServiceAccess access)
    {
        var name = $"{scope.Name}-{access.Prefix}";
        // The command sends credentials to such a URL only if the user has allowed it.
        bool? allowCleartext = CleartextCredentials.IsExposed(access.Connection.Url) ? true : null;
        return new HttpConnectionSpec
        {
            Url = access.Connection.Url.OriginalString,
            Tls = access.Connection.Tls is null
                ? null
                : new HttpTlsSpec
                {
                    CaSecretRef = access.Ca is null ? null : _secrets.AddCa($"{name}-ca", access.Server, access.Ca),
                    ClientCertificateSecretRef = access.Certificate is { } file
                        ? _secrets.AddClientCertificate($"{name}-certificate", file, file)
                        : null,
                },
            Authentication = access.Connection.Credentials switch
            {
                HttpCredentials.Basic login => new ServiceAuthenticationSpec
                {
                    Type = ServiceAuthenticationType.Basic,
                    SecretRef = _secrets.AddLogin($"{name}-credentials", login.User),
                    AllowCleartext = allowCleartext,
                },
                HttpCredentials.Bearer => new ServiceAuthenticationSpec
                {
                    Type = ServiceAuthenticationType.Bearer,
                    SecretRef = _secrets.AddCredentials($"{name}-credentials", (ConnectionSecrets.TokenKey, "token")),
                    AllowCleartext = allowCleartext,
                },
                _ => null,
            },
        };
    }

    private void AddSchemas(IReadOnlyList<Schema> schemas)
    {
        var names = ResourceNames.Assign(schemas.Select(schema => schema.SubjectName));
        var imported = schemas.Select(schema => (schema.SubjectName, schema.Status!.Version)).ToHashSet();
        result.Listings.Add(
            scope.ListingOf<Schema>(ExternalSchemaRegistry.KindName, ObjectType.Subject, names.Keys, schema =>
                schema.SubjectName
            )
        );
        foreach (var schema in schemas.Select(latest => latest.Spec))
        {
            var name = names[schema.Subject!];
            var spec = schema with
            {
                SchemaRegistryRef = new RegistryRef { Kind = ExternalSchemaRegistry.KindName, Name = scope.Name },
                Subject = name == schema.Subject ? null : schema.Subject,
                // Without its number, a reference to an imported version also works in another registry.
                References =
                [
                    .. schema.References.Select(reference =>
                        imported.Contains((reference.Subject, reference.Version))
                            ? reference with
                            {
                                Version = null,
                            }
                            : reference
                    ),
                ],
            };
            var json = JsonSerializer.SerializeToNode(spec, ResourceJson.Options)!.AsObject();
            result.Manifests.Add(new ImportedManifest(Schema.KindName, scope.Namespace, name, json));
        }
    }
}
