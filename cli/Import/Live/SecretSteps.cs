using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// Adds the steps that create Secrets, and returns the references to them. The commands are for bash and zsh. They pass
/// a secret only through built-in commands, pipes and the environment, so it reaches no argument list and no history.
/// Not thread-safe.
/// </summary>
internal sealed class SecretSteps(string @namespace, List<NextStep> steps)
{
    private const string CaKey = "ca.crt";
    private const string ReadPassword = "IFS= read -rs PASSWORD && export PASSWORD";
    private const string SelectCertificates = "sed -n '/BEGIN CERT/,/END CERT/p'";

    /// <summary>Quotes a word for a POSIX shell if it needs that.</summary>
    public static string Quote(string word) =>
        word.Length > 0 && word.All(letter => char.IsAsciiLetterOrDigit(letter) || "-_./:=@,".Contains(letter))
            ? word
            : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <param name="server">The server that the CAs verify, such as "the brokers".</param>
    /// <param name="file">Null if the certificates are not in a file.</param>
    public SecretKeyRef AddCa(string name, string server, PkiFile? file)
    {
        var text = $"Create the Secret with the CA certificates of {server}.";
        steps.Add(
            file switch
            {
                null => new NextStep($"{text} First save them as {CaKey}.", $"{Create(name)} --from-file={CaKey}"),
                { Format: PkiFile.FileFormat.Pem } => new NextStep(
                    text,
                    $"{Create(name)} --from-file={CaKey}=/dev/stdin < {Quote(file.Path)}"
                ),
                _ => new NextStep(
                    $"{text} The command waits until you enter the password of the truststore.",
                    $"({ReadPassword} && {ReadTruststore(file)} && "
                        + $"printf %s \"$pem\" | {Create(name)} --from-file={CaKey}=/dev/stdin)"
                ),
            }
        );
        return new SecretKeyRef { Name = name, Key = CaKey };
    }

    public ObjectRef AddLogin(string name, string user) =>
        AddCredentials(name, (ConnectionSecrets.PasswordKey, "password"), (ConnectionSecrets.UserKey, user));

    /// <param name="secret">The key whose value the user enters, and what that value is called.</param>
    /// <param name="identity">A key whose value is not secret.</param>
    public ObjectRef AddCredentials(
        string name,
        (string Key, string Noun) secret,
        (string Key, string Value)? identity = null
    )
    {
        var literal = identity is var (key, value) ? $" {Quote($"--from-literal={key}={value}")}" : "";
        steps.Add(
            new NextStep(
                $"Create the Secret with the credentials. The command waits until you enter the {secret.Noun}.",
                $"(IFS= read -rs value && printf %s \"$value\" | {Create(name)}{literal} "
                    + $"--from-file={secret.Key}=/dev/stdin)"
            )
        );
        return new ObjectRef { Name = name };
    }

    /// <param name="certificate">Null if the certificate is not in a file.</param>
    /// <param name="key">Null if the key is not in a file. It can be the file of the certificate.</param>
    public ObjectRef AddClientCertificate(string name, PkiFile? certificate, PkiFile? key)
    {
        const string Text = "Create the Secret with the client certificate.";
        if (certificate is null || key is null)
        {
            steps.Add(
                new NextStep(
                    $"{Text} First save it as tls.crt and its unencrypted key as tls.key, outside the repository.",
                    $"{Create(name)} --from-file=tls.crt --from-file=tls.key"
                )
            );
        }
        else
        {
            steps.Add(
                new NextStep(
                    $"{Text} If the key has a password, the command waits until you enter it.",
                    $"({ReadPem(certificate, key)} && {Create(name)} "
                        + $"--from-file=tls.crt=<(printf '%s\\n' \"$pem\" | {SelectCertificates}) "
                        + "--from-file=tls.key=<(printf %s \"$pem\" | openssl pkey))"
                )
            );
        }

        return new ObjectRef { Name = name };
    }

    /// <summary>Returns a command that assigns the certificates and the decrypted key to the variable pem.</summary>
    private static string ReadPem(PkiFile certificate, PkiFile key) =>
        key.Format switch
        {
            PkiFile.FileFormat.Pem =>
                $"pem=$(openssl pkey -in {Quote(key.Path)} && {SelectCertificates} {Quote(certificate.Path)})",
            PkiFile.FileFormat.Pkcs12 => $"{ReadPassword} && {ReadPkcs12(Quote(key.Path))}",

            // OpenSSL cannot read JKS. The temporary copy is encrypted with the same password.
            _ => $"{ReadPassword} && dir=$(mktemp -d) && trap 'rm -r \"$dir\"' EXIT && keytool -importkeystore "
                + $"-srckeystore {Quote(key.Path)} -srcstorepass:env PASSWORD -destkeystore \"$dir/p12\" "
                + $"-deststoretype PKCS12 -deststorepass:env PASSWORD && {ReadPkcs12("\"$dir/p12\"")}",
        };

    /// <summary>
    /// Returns a command that assigns the certificates to the variable pem, or prints why there are none. keytool
    /// writes its errors to standard output, where the assignment would hide them.
    /// </summary>
    private static string ReadTruststore(PkiFile file) =>
        $"{{ pem=$(keytool -list -rfc -keystore {Quote(file.Path)} -storepass:env PASSWORD) && "
        + "[[ $pem == *'BEGIN CERT'* ]] || { printf '%s\\n' \"$pem\" >&2; false; }; }";

    private static string ReadPkcs12(string word) => $"pem=$(openssl pkcs12 -nodes -in {word} -passin env:PASSWORD)";

    private string Create(string name) => $"kubectl -n {@namespace} create secret generic {name}";
}
