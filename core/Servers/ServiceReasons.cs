namespace GitOpsKafka.Core.Servers;

/// <summary>
/// The reasons that only external registries and Connect clusters, and their Schemas and connectors, report. They share
/// the others with <see cref="ExternalReasons"/>.
/// </summary>
public static class ServiceReasons
{
    public const string ServerUnreachable = nameof(ServerUnreachable);
    public const string UnexpectedResponse = nameof(UnexpectedResponse);
    public const string Redirected = nameof(Redirected);
    public const string AddressNotAllowed = nameof(AddressNotAllowed);
    public const string SchemaNotRegistered = nameof(SchemaNotRegistered);
    public const string ConnectorNotFound = nameof(ConnectorNotFound);
    public const string UndeclaredConfig = nameof(UndeclaredConfig);
}
