using System.CommandLine;
using GitOpsKafka.Cli.Import.Live;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Cli.Import.Commands;

/// <summary>
/// The options for the connection to a REST API. Its credentials come from environment variables, because other users
/// can read the arguments of a process.
/// </summary>
/// <param name="prefix">The first word of each option, such as <c>registry</c>.</param>
/// <param name="server">What the server is called, such as "the schema registry".</param>
internal sealed class ServiceOptions(Command command, string prefix, string server, CliServices services)
{
    private readonly Option<string?> _url = command.AddText(
        $"--{prefix}-url",
        $"The URL of {server} to import from. To authenticate, set {VariableOf(prefix, "USERNAME")} and "
            + $"{VariableOf(prefix, "PASSWORD")}, or {VariableOf(prefix, "TOKEN")}.",
        "URL"
    );

    private readonly Option<string?> _ca = command.AddText(
        $"--{prefix}-ca-file",
        $"A PEM file with the CA certificates of {server}. Defaults to the system's CAs.",
        "FILE"
    );

    private readonly Option<string?> _certificate = command.AddText(
        $"--{prefix}-cert-file",
        $"A PEM file with the client certificate for {server} and its unencrypted key.",
        "FILE"
    );

    private readonly Option<bool> _allowCleartext = command.AddFlag(
        $"--{prefix}-allow-cleartext",
        $"Send the credentials of {server} although its URL uses HTTP."
    );

    /// <returns>Null if the server is not imported.</returns>
    /// <exception cref="CommandException">An option, a variable or a file is invalid.</exception>
    public ServiceAccess? Read()
    {
        var hasFiles = (_ca.Value ?? _certificate.Value) is not null;
        var text = _url.Value;

        // The value is not printed, because it may contain credentials.
        var url = text is null ? null : HttpConnectionRules.ParseUrl(text);
        if (text is not null && url is null)
            throw new CommandException($"{_url.Name} must be one HTTP or HTTPS URL without credentials or a query");
        if (hasFiles && url?.Scheme != Uri.UriSchemeHttps)
            throw new CommandException($"{_ca.Name} and {_certificate.Name} require an HTTPS URL in {_url.Name}");
        if (url is null)
            return null;
        var credentials = ReadCredentials();
        if (credentials is not null && CleartextCredentials.IsExposed(url) && !_allowCleartext.Value)
        {
            throw new CommandException(
                $"{_url.Name} would send the credentials without TLS; use an HTTPS URL, or pass {_allowCleartext.Name}"
            );
        }

        var (ca, certificate) = (FindFile(_ca), FindFile(_certificate));
        var connection = new ResolvedHttpConnection(url, hasFiles ? ReadTls(ca, certificate) : null, credentials);
        return new ServiceAccess(prefix, server, connection, ca, certificate);
    }

    private static string VariableOf(string prefix, string name) => $"GITOPSKAFKA_{prefix.ToUpperInvariant()}_{name}";

    private PkiFile? FindFile(Option<string?> option) =>
        option.Value is { } path
            ? PkiFile.Find(services.FullPath(path)) ?? throw new CommandException($"{option.Name} {path}: no such file")
            : null;

    private static TlsSettings ReadTls(PkiFile? ca, PkiFile? certificate)
    {
        try
        {
            var tls = new TlsSettings
            {
                CaPem = ca is null ? null : PemText.Certificates(File.ReadAllText(ca.Path), ca.Path),
            };
            if (certificate is null)
                return tls;
            var pem = File.ReadAllText(certificate.Path);
            return PemText.WithClientCertificate(tls, pem, pem, keyPassword: null, certificate.Path);
        }
        catch (ConnectionException invalid)
        {
            throw new CommandException(invalid.Message, invalid);
        }
    }

    private HttpCredentials? ReadCredentials() =>
        (ReadVariable("USERNAME"), ReadVariable("PASSWORD"), ReadVariable("TOKEN")) switch
        {
            (null, null, null) => null,
            ({ } user, { } password, null) => new HttpCredentials.Basic(user, new SensitiveText(password)),
            (null, null, { } token) => new HttpCredentials.Bearer(new SensitiveText(token)),
            _ => throw new CommandException(
                $"set either both {VariableOf(prefix, "USERNAME")} and {VariableOf(prefix, "PASSWORD")}, or only "
                    + VariableOf(prefix, "TOKEN")
            ),
        };

    private string? ReadVariable(string name) =>
        services.Environment(VariableOf(prefix, name))?.TrimEnd('\r', '\n') is { Length: > 0 } value ? value : null;
}
