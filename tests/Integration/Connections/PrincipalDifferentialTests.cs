using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Tests.Integration.Connections;

/// <summary>Compares the principals that GitOpsKafka derives from certificates with those of Kafka's classes.</summary>
public sealed class PrincipalDifferentialTests
{
    private const int Count = 500;
    private const string ResultPrefix = "result\t";

    /// <summary>The types that have a name in RFC 2253, and email, serial number, title and a private type.</summary>
    private static readonly string[] Types =
    [
        .. "3 3 3 6 7 8 9 10 11 5 12".Split(' ').Select(number => $"2.5.4.{number}"),
        "0.9.2342.19200300.100.1.1",
        "0.9.2342.19200300.100.1.25",
        "1.2.840.113549.1.9.1",
        "1.3.6.1.4.1.311.60.2.1.3",
    ];

    private static readonly string[] Parts =
    [
        .. "gitops Example 7 , = + < > # ; \" \\ @ . * ( : ) / ü É".Split(' '),
        " ",
        " ",
        "\r",
        "\n",
        "\0",
    ];

    private static readonly (UniversalTagNumber Tag, Encoding Encoding)[] StringTypes =
    [
        (UniversalTagNumber.UTF8String, Encoding.UTF8),
        (UniversalTagNumber.UTF8String, Encoding.UTF8),
        (UniversalTagNumber.PrintableString, Encoding.ASCII),
        (UniversalTagNumber.IA5String, Encoding.ASCII),
        (UniversalTagNumber.T61String, Encoding.Latin1),
        (UniversalTagNumber.BMPString, Encoding.BigEndianUnicode),
        (UniversalTagNumber.UniversalString, new UTF32Encoding(bigEndian: true, byteOrderMark: false)),
    ];

    [SkippableFact]
    public async Task Own_principals_include_the_one_that_kafka_derives_from_any_subject()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var random = new Random(1);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var certificates = Enumerable.Range(0, Count).Select(_ => Issue(GenerateSubject(random), key)).ToList();

        var expected = await DeriveWithKafkaAsync(certificates);

        Assert.Equal(Count, expected.Count);
        Assert.All(certificates.Zip(expected), pair =>
        {
            var tls = new TlsSettings { CertificatePem = PemEncoding.WriteString("CERTIFICATE", pair.First) };
            Assert.Contains(pair.Second, OwnPrincipals.Of(new ResolvedConnection("127.0.0.1:9093", tls)).ToList());
        });
    }

    /// <summary>Generates relative names with one to three attributes, which BER leaves unsorted.</summary>
    private static byte[] GenerateSubject(Random random)
    {
        var writer = new AsnWriter(AsnEncodingRules.BER);
        using (writer.PushSequence())
        {
            for (var parts = random.Next(1, 5); parts > 0; parts--)
            {
                using var set = writer.PushSetOf();
                for (var attributes = Math.Max(1, random.Next(-4, 4)); attributes > 0; attributes--)
                    WriteAttribute(writer, random);
            }
        }

        return writer.Encode();
    }

    private static void WriteAttribute(AsnWriter writer, Random random)
    {
        var (tag, encoding) = StringTypes[random.Next(StringTypes.Length)];
        var text = string.Concat(random.GetItems(Parts, random.Next(5)));
        var content = encoding.GetBytes(encoding.Equals(Encoding.UTF8) && random.Next(5) == 0 ? $"{text}名🙂" : text);
        using var attribute = writer.PushSequence();
        writer.WriteObjectIdentifier(Types[random.Next(Types.Length)]);
        writer.WriteEncodedValue([(byte)tag, (byte)content.Length, .. content]);
    }

    private static byte[] Issue(byte[] subject, ECDsa key)
    {
        var request = new CertificateRequest(new X500DistinguishedName(subject), key, HashAlgorithmName.SHA256);
        using var certificate = request.Create(
            new X500DistinguishedName("CN=clients"),
            X509SignatureGenerator.CreateForECDsa(key),
            DateTimeOffset.UnixEpoch,
            DateTimeOffset.UnixEpoch.AddDays(1),
            [1]
        );
        return certificate.RawData;
    }

    private static async Task<List<string>> DeriveWithKafkaAsync(List<byte[]> certificates)
    {
        var kafka = TestDependencies.Current.Kafka();
        string[] arguments =
        [
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            Path.Combine(kafka.Home, "libs", "*"),
            Path.Combine(Checkout.Root, "tests", "Integration", "Connections", "PrincipalOracle.java"),
        ];
        var input = string.Concat(certificates.Select(certificate => $"{Convert.ToBase64String(certificate)}\n"));
        var run = await ToolRun.RunAsync(kafka.Java, arguments, CancellationToken.None, input: input);
        return
        [
            .. run.EnsureSuccess()
                .Output.Split('\n')
                .Where(line => line.StartsWith(ResultPrefix, StringComparison.Ordinal))
                .Select(line => Encoding.UTF8.GetString(Convert.FromBase64String(line[ResultPrefix.Length..]))),
        ];
    }
}
